using System.CommandLine;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel grant</c>.</summary>
internal sealed class GrantCommand(ClientCommands commands)
{
    private readonly Argument<string> _account = new("ACCOUNT") { Description = "The name of an account of the panel" };
    private readonly Option<string> _role = Flags.New<string>("--role", "ROLE", "view or edit [default: view]");
    private readonly Option<string[]> _namespaces = Flags.New<string[]>("--namespace", "NAME", "All namespaces of the grant");
    private readonly Option<bool> _enforce = Flags.Switch("--enforce-baseline", "Let them refuse privileged pods, which edit needs");
    private readonly Option<bool> _remove = Flags.Switch("--remove", "Remove the grant, and revoke its kubeconfigs");

    public Command Create() =>
        commands.New(
            "grant",
            "Let an account fetch kubeconfigs for some namespaces, in place of its earlier grant",
            [_account, _role, _namespaces, _enforce, _remove, commands.Flags.Cluster],
            RunAsync,
            "grant maria --role edit --namespace shop --enforce-baseline",
            "grant maria --remove"
        );

    private async Task RunAsync(Session session)
    {
        var line = session.Line;
        var account = line.GetRequiredValue(_account);
        var body = new GrantBody(line.GetValue(_role), Flags.List(line, _namespaces), line.GetValue(_enforce));
        if (line.GetValue(_remove) && body is not { Role: null, Namespaces: [] })
        {
            throw new CommandException("--remove takes the whole grant. To narrow it, leave --remove out, and name what stays.");
        }

        var cluster = $"/clusters/{(await session.ClusterAsync()).Id}";
        var route = $"{cluster}/grants/{Uri.EscapeDataString(account)}";
        if (line.GetValue(_remove))
        {
            await session.Api.DeleteAsync(route);
            Terminal.Print($"Removed the grant of {account}.");
        }
        else
        {
            var grant = await session.Api.PutAsync<GrantAnswer>(route, body);
            Terminal.Print($"{grant.Account} can fetch kubeconfigs with the role {grant.Role} in {string.Join(", ", grant.Namespaces)}.");
        }

        var kubeconfigs = await session.Api.ListAsync<KubeconfigAnswer>($"{cluster}/kubeconfigs");
        if (kubeconfigs.Exists(k => k.Pending && k.User.Equals(account, StringComparison.OrdinalIgnoreCase)))
        {
            Terminal.Print("The cluster does not respond. A running panel revokes the earlier kubeconfigs as soon as it does.");
        }
    }
}
