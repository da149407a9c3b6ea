using System.CommandLine;
using System.Text;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel kubeconfig</c>.</summary>
internal sealed class KubeconfigCommand(ClientCommands commands)
{
    private readonly Option<bool> _personal = Flags.Switch("--personal", "Issue one in your own name, which expires and can be revoked");
    private readonly Option<string> _role = Flags.New<string>("--role", "ROLE", "cluster-admin, edit or view [default: cluster-admin]");
    private readonly Option<int?> _days = Flags.New<int?>("--days", "N", "The lifetime of a personal one [default: 30]");
    private readonly Option<Guid?> _revoke = Flags.New<Guid?>("--revoke", "ID", "Revoke one, from: clusterpanel get kubeconfigs");
    private readonly Option<string> _output = Flags.New<string>("--output", "FILE", "Write a new file that only you can read", "-o");
    private readonly Option<string> _server = Flags.New<string>(
        "--server",
        "ADDRESS",
        "The API server's address [default: the floating IP, or the first master's]"
    );

    public Command Create() =>
        commands.New(
            "kubeconfig",
            "Print the kubeconfig of a cluster's administrator, or a personal one",
            [_personal, _role, _days, _revoke, _server, _output, commands.Flags.Cluster],
            RunAsync,
            "kubeconfig -o prod.kubeconfig",
            "kubeconfig --personal --role view --days 7 -o prod.kubeconfig"
        );

    private async Task RunAsync(Session session)
    {
        var (line, api, route) = (session.Line, session.Api, $"/clusters/{(await session.ClusterAsync()).Id}/kubeconfig");
        var (body, path) = (
            new KubeconfigBody(line.GetValue(_role), line.GetValue(_days), line.GetValue(_server)),
            line.GetValue(_output) ?? "-"
        );
        if (line.GetValue(_revoke) is { } id)
        {
            var revoked = await api.DeleteAsync<KubeconfigAnswer>($"{route}s/{id}");
            Terminal.Print(
                revoked.Pending
                    ? $"The cluster does not respond. A running panel revokes the kubeconfig of {revoked.User} as soon as it does."
                    : $"Revoked the kubeconfig of {revoked.User}."
            );
        }
        // Whoever asks for fewer rights or days must not get the administrator's.
        else if (line.GetValue(_personal) || body is not { Role: null, Days: null })
        {
            await ClusterCommands.SaveAsync(path, async to =>
            {
                var issued = await api.PostAsync<KubeconfigAnswer>($"{route}s", body);
                await to.WriteAsync(Encoding.UTF8.GetBytes(issued.Kubeconfig!), api.Stop);
            });
        }
        else
        {
            await ClusterCommands.SaveAsync(
                api,
                body.Server is { } server ? $"{route}?server={Uri.EscapeDataString(server)}" : route,
                path
            );
        }
    }
}
