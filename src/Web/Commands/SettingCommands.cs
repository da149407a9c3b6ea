using System.CommandLine;

namespace ClusterPanel.Web.Commands;

/// <summary>Commands that change one setting of a running cluster.</summary>
internal sealed class SettingCommands(ClientCommands commands)
{
    private readonly Argument<string[]> _ranges = new("RANGE")
    {
        Description = "All ranges of free addresses in the nodes' subnet, or none",
        Arity = ArgumentArity.OneOrMore,
    };
    private readonly Argument<string> _state = new Argument<string>("STATE").AcceptOnlyFromAmong("on", "off");

    public IEnumerable<Command> Create() =>
        [
            New(
                "load-balancer-ips",
                "Give LoadBalancer Services their addresses",
                _ranges,
                session => new { loadBalancerIps = Ranges(session), accept = session.Accepted },
                "load-balancer-ips 10.0.0.200-10.0.0.220"
            ),
            New(
                "metrics",
                "Let a Prometheus in the cluster scrape the control plane, kube-proxy and the gateway",
                _state,
                session => new { metrics = session.Line.GetValue(_state) == "on", accept = session.Accepted },
                "metrics on"
            ),
        ];

    private string[] Ranges(Session session) =>
        Flags.List(session.Line.GetRequiredValue(_ranges)) switch
        {
            // An unset variable in a script must not remove all addresses.
            [] => throw new CommandException("RANGE is empty. Give a range such as 10.0.0.200-10.0.0.220, or none to remove all."),
            ["none"] => [],
            var ranges => ranges,
        };

    private Command New(string name, string description, Argument argument, Func<Session, object> body, string example) =>
        commands.New(
            name,
            description,
            [argument, commands.Flags.Cluster, .. commands.Flags.OfChanges],
            async session => await session.ChangeAsync($"/clusters/{(await session.ClusterAsync()).Id}/settings", body(session)),
            example
        );
}
