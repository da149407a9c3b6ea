using System.CommandLine;
using System.Globalization;
using System.Text;
using ClusterPanel.Core.Pki;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel kubeconfig</c>.</summary>
internal sealed class KubeconfigCommand(ClientCommands commands)
{
    private readonly Option<bool> _personal = Flags.Switch("--personal", "Issue one in your own name, which expires [default]");
    private readonly Option<string> _role = Flags.New<string>("--role", "ROLE", "cluster-admin, edit or view [default: your strongest]");
    private readonly Option<string[]> _namespaces = Flags.New<string[]>(
        "--namespace",
        "NAME",
        "Only in these [default: all that you may use]"
    );
    private readonly Option<int?> _days = Flags.New<int?>("--days", "N", "The lifetime of a personal one [default: 30]");
    private readonly Option<bool> _admin = Flags.Switch("--admin", "Get the administrator's, which is the same for everybody");
    private readonly Option<Guid?> _revoke = Flags.New<Guid?>("--revoke", "ID", "Revoke one, from: clusterpanel get kubeconfigs");
    private readonly Option<bool> _revokeAdmin = Flags.Switch("--revoke-admin", "Revoke all copies of the administrator's");
    private readonly Option<string> _output = Flags.New<string>("--output", "FILE", "Write a new file that only you can read", "-o");
    private readonly Option<string> _server = Flags.New<string>(
        "--server",
        "ADDRESS",
        "The API server's address [default: the floating IP, or the first master's]"
    );

    public Command Create() =>
        commands.New(
            "kubeconfig",
            "Print a personal kubeconfig or the administrator's, or revoke one",
            [
                _personal,
                _role,
                _namespaces,
                _days,
                _admin,
                _revoke,
                _revokeAdmin,
                _server,
                _output,
                commands.Flags.Cluster,
                .. commands.Flags.OfChanges,
            ],
            RunAsync,
            "kubeconfig -o prod.kubeconfig",
            "kubeconfig --role view --days 7 -o prod.kubeconfig",
            "kubeconfig --revoke-admin"
        );

    private static async Task RevokeAsync(PanelClient api, string cluster, Guid id)
    {
        var revoked = await api.DeleteAsync<KubeconfigAnswer>($"{cluster}/kubeconfigs/{id}");
        Terminal.Print(
            revoked.Pending
                ? $"The cluster does not respond. A running panel revokes the kubeconfig of {revoked.User} as soon as it does."
                : $"Revoked the kubeconfig of {revoked.User}."
        );
    }

    private static async Task DownloadAsync(PanelClient api, string cluster, string? server, Stream to)
    {
        using var file = new MemoryStream();
        await api.DownloadAsync($"{cluster}/kubeconfig{(server is null ? "" : $"?server={Uri.EscapeDataString(server)}")}", file);
        await to.WriteAsync(file.ToArray(), api.Stop);
        if (
            KubeconfigText.ClientCertificate(Encoding.UTF8.GetString(file.ToArray())) is { } own
            && CertificateProfile.Of(own).Organization is null
        )
        {
            Terminal.Say(
                "Nobody could revoke this cluster's admin.conf, because it has the group system:masters. You get a personal kubeconfig "
                    + "with the same rights instead. To see when it expires: clusterpanel get kubeconfigs"
            );
        }
    }

    private async Task RunAsync(Session session)
    {
        var line = session.Line;
        RefuseContradictions(line);
        var cluster = $"/clusters/{(await session.ClusterAsync()).Id}";
        var path = line.GetValue(_output) ?? "-";
        if (line.GetValue(_revokeAdmin))
        {
            await session.ChangeAsync($"{cluster}/kubeconfig/revoke", new { });
        }
        else if (line.GetValue(_revoke) is { } id)
        {
            await RevokeAsync(session.Api, cluster, id);
        }
        else if (line.GetValue(_admin))
        {
            await ClusterCommands.SaveAsync(path, to => DownloadAsync(session.Api, cluster, line.GetValue(_server), to));
        }
        else
        {
            await ClusterCommands.SaveAsync(path, to => IssueAsync(session, cluster, to));
        }
    }

    // Whoever asks for fewer rights or days must not get the administrator's, and a dry run must not issue or revoke anything.
    private void RefuseContradictions(ParseResult line)
    {
        Option[][] purposes =
        [
            [_personal, _role, _namespaces, _days],
            [_admin],
            [_revoke],
            [_revokeAdmin, commands.Flags.DryRun],
        ];
        var given = purposes.Select(options => options.FirstOrDefault(IsGiven)).OfType<Option>().ToList();
        if (given is [var first, var second, ..])
        {
            throw new CommandException($"{first.Name} cannot be combined with {second.Name}. Leave one of them out.");
        }

        if (given is [var only] && only == commands.Flags.DryRun)
        {
            throw new CommandException("--dry-run: Only --revoke-admin has a plan.");
        }

        bool IsGiven(Option option) => line.GetResult(option) is { Implicit: false };
    }

    private async Task IssueAsync(Session session, string cluster, Stream to)
    {
        var line = session.Line;
        var namespaces = Flags.List(line, _namespaces) is [_, ..] names ? names : null;
        var body = new KubeconfigBody(line.GetValue(_role), line.GetValue(_days), line.GetValue(_server), namespaces);
        var issued = await session.Api.PostAsync<KubeconfigAnswer>($"{cluster}/kubeconfigs", body);
        await to.WriteAsync(Encoding.UTF8.GetBytes(issued.Kubeconfig!), session.Api.Stop);
        var where = issued.Namespaces is null ? "all namespaces" : string.Join(", ", issued.Namespaces);
        var until = issued.ExpiresAt.UtcDateTime.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        Terminal.Say($"This personal kubeconfig of {issued.User} has the role {issued.Role} in {where}. It expires on {until} UTC.");
    }
}
