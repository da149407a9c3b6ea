using System.CommandLine;

namespace ClusterPanel.Web.Commands;

/// <summary>Installs or updates add-ons of a package.</summary>
internal sealed class AddOnsCommand(ClientCommands commands)
{
    private readonly Argument<string[]> _names = new("NAME") { Description = "Add-ons of the package", Arity = ArgumentArity.OneOrMore };
    private readonly Option<string> _package = Flags.New<string>(
        "--pkg-url",
        "FILE|URL",
        "A package of the cluster's version [default: the cluster's]"
    );
    private readonly Option<bool> _overwrite = Flags.Switch("--overwrite", "Overwrite the edits that stopped the previous attempt");

    public Command Create() =>
        commands.New(
            "add-ons",
            "Install or update add-ons",
            [_names, _package, _overwrite, commands.Flags.Cluster, .. commands.Flags.OfChanges],
            RunAsync,
            "add-ons traefik --pkg-url kube1.36.6-amd64.tar.gz"
        );

    private async Task RunAsync(Session session)
    {
        var (line, cluster) = (session.Line, await session.ClusterAsync());
        var package = await new PackageSupply(session.Api).BringAsync(line.GetValue(_package));
        var body = new
        {
            addOns = line.GetValue(_names),
            packageId = package?.Id,
            overwrite = line.GetValue(_overwrite),
            accept = session.Accepted,
        };
        await session.ChangeAsync($"/clusters/{cluster.Id}/add-ons", body);
    }
}
