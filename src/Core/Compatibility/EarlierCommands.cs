using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Compatibility;

/// <summary>
/// Placeholders for commands that a step got after a plan was stored. Nobody has approved the real ones, so a placeholder neither reads nor
/// changes anything. It prints the answer with which the step continues as it did before.
/// </summary>
internal static class EarlierCommands
{
    private const string DiscardInput = "cat > /dev/null";

    /// <summary>The stored commands of a step on one host, with all that the step needs now.</summary>
    public static IReadOnlyList<PlannedCommand> Complete(Plan plan, string step, IReadOnlyList<PlannedCommand> stored)
    {
        var commands = step switch
        {
            "kubelet-certificate" => stored.Select(c => c.Kind == CommandKind.Change ? c with { Key = "write" } : c),
            // The step signs files that the placeholder discards. The later stage that writes them reads the CA in the same way.
            "join-worker" => stored.Concat(
                plan.Stages.SelectMany(s => s.Hosts).SelectMany(h => h.Commands).Where(c => c.Key == "authority").Take(1)
            ),
            // Without the machine ID, the record from the host's first stage must stay as it is.
            "verify-node" when stored.All(c => c.Key != "machine") => stored.Prepend(Read("record", "echo missing")),
            _ => stored,
        };
        return [.. commands.UnionBy(Placeholders(step), c => c.Key)];
    }

    private static PlannedCommand[] Placeholders(string step) =>
        step switch
        {
            "claim-host" => [Read("tools", "echo right"), Change("install-tools")],
            "clean-host" => [Change("start-runtimes"), Read("kept")],
            "container-runtime" => [Change("restart-runtime")],
            "load-balancer" => [Read("program", "echo right"), Change("start-program")],
            "join-worker" => [Change("serving-certificate", DiscardInput)],
            "register-node" => [Read("labels", "echo node-role.kubernetes.io/"), .. Socket],
            "verify-node" => [Read("machine"), Read("logs", "echo right"), Change("allow-logs"), NeedsForwarding("dns")],
            "renew-certificates" or "keep-certificate-validity" => [NeedsForwarding("served")],
            "snapshot-etcd" => [Read("alarms"), Change("disarm")],
            "etcd-probes" => [Read("api-ready", "exit 1")],
            "upgrade-check-cluster" => [Read("restored", "echo no"), Read("pod-network"), Read("corefile")],
            "configure-upgrade" => Socket,
            "upgrade-control-plane" => [Read("removed-masters")],
            "upgrade-node" =>
            [
                Read("drained-pods"),
                Read("kubelet-rejection"),
                Change("configure-master"),
                Change("go-back", "exit 1"),
                Change("forget-copies"),
            ],
            // In earlier plans, the command "drain" finds the pods itself.
            "drain-node" => [Read("drained-pods")],
            "verify-upgrade" => [Read("add-ons"), Change("refresh")],
            _ => [],
        };

    private static PlannedCommand[] Socket => [Read("socket"), Change("annotate-socket")];

    private static PlannedCommand NeedsForwarding(string key) =>
        Read(key, ShellScript.Text("refuse-command", ("REASON", CompatibilityMessages.NeedsForwarding.English)));

    private static PlannedCommand Read(string key, string script = ":") =>
        new(key, CommandKind.Read, CompatibilityMessages.CommandSkipped(key), script);

    private static PlannedCommand Change(string key, string script = ":") => Read(key, script) with { Kind = CommandKind.Change };
}
