using System.CommandLine;

namespace ClusterPanel.Web.Commands;

/// <summary>Sets, changes or removes the floating IP of a cluster's API.</summary>
internal sealed class FloatingIpCommand(ClientCommands commands)
{
    private readonly Argument<string> _address = new("ADDRESS") { Description = "A free address in the masters' subnet, or none" };

    public Command Create() =>
        commands.New(
            "floating-ip",
            "Give the API one address that survives the loss of a master",
            [_address, commands.Flags.Cluster, .. commands.Flags.OfChanges],
            RunAsync,
            "floating-ip 10.0.0.100"
        );

    private async Task RunAsync(Session session)
    {
        var address = session.Line.GetRequiredValue(_address);
        var cluster = await session.ClusterAsync();
        await session.ChangeAsync($"/clusters/{cluster.Id}/floating-ip", new { floatingIp = address == "none" ? "" : address });
    }
}
