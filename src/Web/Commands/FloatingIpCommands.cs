using System.CommandLine;

namespace ClusterPanel.Web.Commands;

/// <summary>Set, change or remove the floating IP of a cluster's API, and that of its gateway.</summary>
internal sealed class FloatingIpCommands(ClientCommands commands)
{
    public IEnumerable<Command> Create() =>
        [
            Create("floating-ip", "floatingIp", "Give the API one address that survives the loss of a master", "10.0.0.100"),
            Create("gateway-ip", "gatewayIp", "Give the gateway one address that survives the loss of a node", "10.0.0.101"),
        ];

    private Command Create(string name, string field, string description, string example)
    {
        var argument = new Argument<string>("ADDRESS") { Description = "A free address in the nodes' subnet, or none" };
        return commands.New(
            name,
            description,
            [argument, commands.Flags.Cluster, .. commands.Flags.OfChanges],
            RunAsync,
            $"{name} {example}"
        );

        async Task RunAsync(Session session)
        {
            var address = session.Line.GetRequiredValue(argument);
            var body = new Dictionary<string, string> { [field] = address == "none" ? "" : address };
            await session.ChangeAsync($"/clusters/{(await session.ClusterAsync()).Id}/{name}", body);
        }
    }
}
