using System.CommandLine;
using System.Text.Json;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel doctor</c>: the findings of a cluster, each with the command that heals it, or with its diagnosis.</summary>
internal sealed class DoctorCommand(ClientCommands commands)
{
    // Each request for the state waits for a reading.
    private const int Attempts = 20;

    // More would hide the findings, and usually have the same cause.
    private const int MaxDiagnoses = 3;

    // The panel would wait for each master in turn.
    private static readonly TimeSpan DiagnosisTimeout = TimeSpan.FromSeconds(20);

    private readonly Option<string> _bundle = Flags.New<string>("--bundle", "FILE", "Also save what a bug report needs, as a .tar.gz");

    public Command Create() =>
        commands.New(
            "doctor",
            "Print what is wrong with a cluster and what heals it; exit with 1 unless it is healthy",
            [
                _bundle,
                ClusterTestCommand.NewOption(),
                ClusterTestCommand.NewDailyOption(),
                WhatIfCommand.NewOption(),
                commands.Flags.Cluster,
            ],
            ClusterTestCommand.Or(WhatIfCommand.Or(RunAsync)),
            "doctor",
            "doctor --test",
            "doctor --bundle report.tar.gz"
        );

    /// <summary>The arguments of the command that helps, or null.</summary>
    internal static string? Advice(HealthFinding finding, ClusterAnswer cluster, StateAnswer? state)
    {
        var member = cluster.Members.FirstOrDefault(m => m.HostId == finding.HostId);
        var node = member?.NodeName ?? NameOfFormerNode(finding.HostId, cluster);
        var edits = (state?.Edits?.All ?? []).Where(e =>
            e.CanRevert && e.Nodes.Contains(node) && finding.Text.Contains(e.Field, StringComparison.Ordinal)
        );
        return finding.Remedy switch
        {
            Remedy.Repair => $"repair {node}",
            Remedy.Rebuild => $"rebuild {node}",
            Remedy.RenewCertificates => member is null ? "renew" : $"renew --node {node}",
            Remedy.ExtendCas => "renew --extend-cas",
            Remedy.Replace => $"replace {node} --with HOST" + (finding.Code == "Health.HostDead" ? " --powered-off" : ""),
            Remedy.Remove => $"clean --{(member?.Role == NodeRole.Worker ? "node" : "master")} {member?.Address}"
                + (finding.Code == "Health.HostDead" ? $" --powered-off {member?.Address}" : ""),
            Remedy.Clean => $"clean-host {node}",
            Remedy.SwitchOffFloatingIps => $"switch-off-ips {node}",
            Remedy.RevertEdits => $"revert {string.Join(' ', edits.Select(e => e.Id).DefaultIfEmpty("ID"))}",
            Remedy.Harden => "harden",
            Remedy.RestrictFirewalls => "restrict-firewalls",
            Remedy.SpreadDns => "spread-dns",
            Remedy.TestCluster => "doctor --test",
            Remedy.RecoverEtcd => "recover-etcd",
            Remedy.FreeSpace => "free-etcd",
            Remedy.Upgrade => $"upgrade --version {cluster.Version}",
            Remedy.OpenDeployment => finding.Key == Core.Monitoring.HealthFinding.DeploymentKey || finding.Code == "Health.LeftOutside"
                ? "resume"
                : "logs -f",
            Remedy.Backups => finding.Code switch
            {
                "Health.BackupFailed" or "Health.BackupOverdue" or "Hardening.KeyWithoutBackup" => "backups create",
                "Health.BackupsOnPanelNode" => null,
                "NeededFile.NewestBackupMissing" => "backups create",
                "NeededFile.OlderBackupsMissing" => "get backups",
                _ => "backups restore ID",
            },
            Remedy.Images => "images load FILE",
            Remedy.CheckAccess => "get hosts",
            _ => null,
        };
    }

    // Commands take a name for that of a present node first, so only the ID names a host whose name such a node has.
    private static string? NameOfFormerNode(Guid? hostId, ClusterAnswer cluster)
    {
        var former = cluster.NotCleaned.FirstOrDefault(m => m.HostId == hostId);
        var name = former is null ? null : Terminal.Hosts.Of(former.HostName);
        return name is null || cluster.Members.Any(m => m.NodeName == name) ? hostId?.ToString() : name;
    }

    // What the command leaves to the user.
    private static string? Hint(HealthFinding finding, string? advice) =>
        finding.Remedy switch
        {
            Remedy.Replace => "HOST is a free one of: clusterpanel get hosts",
            Remedy.Backups when advice is null => "Choose the target in the browser, on the cluster's Backups tab.",
            Remedy.Backups when advice.EndsWith(" ID", StringComparison.Ordinal) => "ID is one of: clusterpanel get backups",
            Remedy.Packages => "Register or build the package in the browser, on the Packages page.",
            Remedy.CheckAccess => "If the host runs, correct its address, credential or host key in the browser, on the Hosts page.",
            _ => null,
        };

    // Notes get none, so that a healthy cluster needs no further reading.
    private static Dictionary<string, Task<IReadOnlyList<string>>> BeginDiagnoses(PanelClient api, ClusterAnswer cluster)
    {
        var diagnosis = new DoctorDiagnosis(route =>
            api.GetAsync<JsonElement>($"/clusters/{cluster.Id}/{route}").WaitAsync(DiagnosisTimeout, api.Stop)
        );
        return cluster
            .Health.Findings.Where(f => f is { Remedy: Remedy.Diagnose, Level: not HealthLevel.Healthy })
            .DistinctBy(f => f.HostId)
            .Take(MaxDiagnoses)
            .ToDictionary(f => f.Key, f => diagnosis.ReadAsync(f, cluster.Members.FirstOrDefault(m => m.HostId == f.HostId)));
    }

    private async Task RunAsync(Session session)
    {
        var (cluster, state) = await ReadAsync(session);
        var health = cluster.Health;
        var isOutage = health.Findings.Any(f => f.Key == Core.Monitoring.HealthFinding.PlannedOutageKey);
        var isHealthy = health.Level == HealthLevel.Healthy && !isOutage;
        var level = health.Level == HealthLevel.Healthy && isOutage ? "Planned outage" : health.Level.ToString();
        Terminal.Print(
            $"Cluster {cluster.Name}: {(cluster.Status == ClusterStatus.Ready ? level : cluster.Status)}",
            isHealthy ? "bold" : "red"
        );
        var diagnoses = BeginDiagnoses(session.Api, cluster);
        var scope = session.Line.GetValue(commands.Flags.Cluster) is null ? "" : $" --cluster {cluster.Name}";
        foreach (var finding in health.Findings)
        {
            Terminal.Print($"{(finding.Level == HealthLevel.Healthy ? "Note" : finding.Level)}: {finding.Text}");
            var advice = Advice(finding, cluster, state);
            if (advice is not null)
            {
                Terminal.Print($"  clusterpanel {advice}{scope}", "bold");
            }

            if (Hint(finding, advice) is { } hint)
            {
                Terminal.Print($"  {hint}");
            }

            if (diagnoses.TryGetValue(finding.Key, out var diagnosis))
            {
                Terminal.Print(string.Join('\n', await Terminal.WaitAsync("Reading the diagnosis…", diagnosis)));
            }
        }

        if (!cluster.StandIn && await BackupAdvice.AboutKeyAsync(session.Api) is { } unsaved)
        {
            Terminal.Print($"Note: {unsaved}");
        }

        if (session.Line.GetValue(_bundle) is { } path)
        {
            await ClusterCommands.SaveAsync(path, to => SupportBundle.WriteAsync(session.Api, cluster, to));
            Terminal.Say($"Saved {path}. It has names, addresses and logs, so read it before you share it.");
        }

        if (!isHealthy)
        {
            throw new CommandException("", CommandException.Failed);
        }
    }

    // A panel that has just started has not judged the cluster yet, and its readings can be from before a deployment.
    private static async Task<(ClusterAnswer, StateAnswer?)> ReadAsync(Session session)
    {
        var cluster = await session.ClusterAsync();
        StateAnswer? state = null;
        for (
            var i = 0;
            i < Attempts && cluster.Status == ClusterStatus.Ready && (state is not { Current: true } || cluster.Health.ReadAt is null);
            i++
        )
        {
            await (i == 0 ? Task.CompletedTask : session.Api.PauseAsync());
            state = await Terminal.WaitAsync(
                "Reading the nodes, and comparing their files with the settings…",
                session.Api.GetAsync<StateAnswer>($"/clusters/{cluster.Id}/state")
            );
            cluster = await session.Api.GetAsync<ClusterAnswer>($"/clusters/{cluster.Id}");
        }

        return state is { Current: false } && cluster.Health.ReadAt is not null
            ? throw new CommandException(
                "The panel has not read the cluster since its last deployment. Try again.",
                CommandException.Failed
            )
            : (cluster, state);
    }
}
