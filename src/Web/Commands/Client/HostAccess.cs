using System.CommandLine;
using ClusterPanel.Web.Api;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>Makes the joining hosts of a file usable: adds them, has their keys approved, and reads their facts.</summary>
internal sealed class HostAccess
{
    private const string Mark = " (command line";

    private readonly SshLogin _login = new();
    private readonly Option<string> _knownHosts = Flags.New<string>(
        "--known-hosts",
        "FILE",
        "Approve the host keys in it [default: ~/.ssh/known_hosts]"
    );
    private readonly Option<bool> _acceptNew = Flags.Switch(
        "--accept-new-host-keys",
        "Approve unknown host keys unseen, but never changed ones"
    );

    public Option[] Options => [.. _login.Options, _knownHosts, _acceptNew];

    public SshLogin Login => _login;

    public async Task PrepareAsync(Session session, string file, DiffAnswer diff)
    {
        var (api, missing) = (session.Api, diff.Joining.Where(h => h.HostId is null).ToList());
        var stored = await api.ListAsync<CredentialAnswer>("/credentials");
        var (prefix, first) = (diff.Cluster + Mark, missing.FirstOrDefault(diff.Joining[0]));

        // What was typed for one cluster is no default for another.
        var hasDefault = diff.Exists || (stored is [var only] && !only.Name.Contains(Mark, StringComparison.Ordinal));
        var lacking = missing.Find(h => h.Credential is null ? !hasDefault : !stored.Exists(c => c.Name == h.Credential));
        var names = Enumerable.Range(1, stored.Count + 1).Select(n => n == 1 ? $"{prefix})" : $"{prefix} {n})");
        var name = lacking?.Credential ?? names.Except(stored.Select(c => c.Name)).First();
        Guid? credential =
            lacking is not null || (missing.Count > 0 && _login.IsGiven(session.Line))
                ? await _login.StoreAsync(session, name, lacking ?? first)
                : null;
        List<HostAnswer> unready;
        try
        {
            unready = await api.PostAsync<List<HostAnswer>>(
                "/applies/hosts",
                new FileHostsBody(file, lacking?.Credential is null ? credential : null)
            );
        }
        catch (CommandException e) when (e.Fields is ["password" or "privateKey"] && credential is null)
        {
            // An Operator may not send a stored secret to addresses outside its scope.
            Terminal.Say(e.Message);
            credential = await _login.StoreAsync(session with { Yes = false }, name, first);
            unready = await api.PostAsync<List<HostAnswer>>("/applies/hosts", new FileHostsBody(file, credential));
        }

        ThrowIfAny(unready.Where(h => h.SeenFingerprint is null).Select(h => h.LastError));
        await ApproveAsync(session, unready.FindAll(h => h.TrustedFingerprint is null));
        var failing = await ProbeAsync(api, diff.Joining.Select(h => h.HostId).OfType<Guid>().Union(unready.Select(h => h.Id)));

        // The command is repeated with the right password, and the hosts still have the wrong one.
        var outdated = failing.FindAll(h => h.CredentialId != credential && h.FactsAt is null);
        if (outdated.Count > 0 && (_login.IsGiven(session.Line) || Terminal.CanAsk))
        {
            outdated.ForEach(h => Terminal.Say($"With the stored credential: {h.LastError}"));
            credential ??= await _login.StoreAsync(session with { Yes = false }, name, first);
            foreach (var host in outdated)
            {
                await api.PutAsync<HostAnswer>(
                    $"/hosts/{host.Id}",
                    new { credentialId = credential, user = session.Line.GetValue(_login.User) }
                );
            }

            var used = (await api.ListAsync<HostAnswer>("/hosts")).Select(h => h.CredentialId);
            foreach (var own in stored.Where(c => c.Name.StartsWith(prefix, StringComparison.Ordinal)).ExceptBy(used, c => c.Id))
            {
                await api.DeleteAsync($"/credentials/{own.Id}");
            }

            failing = await ProbeAsync(api, failing.Select(h => h.Id));
        }

        Terminal.Hosts = await HostNames.ReadAsync(api);
        ThrowIfAny(failing.Select(h => h.LastError));
    }

    /// <summary>Has the keys of hosts approved, and reads their facts. Returns those to which the panel cannot log in.</summary>
    public async Task<List<HostAnswer>> ApproveAndProbeAsync(Session session, List<HostAnswer> hosts)
    {
        await ApproveAsync(session, hosts.FindAll(h => h.TrustedFingerprint is null));
        var failing = await ProbeAsync(session.Api, hosts.Select(h => h.Id));
        Terminal.Hosts = await HostNames.ReadAsync(session.Api);
        return failing;
    }

    private async Task ApproveAsync(Session session, List<HostAnswer> hosts)
    {
        var path = session.Line.GetValue(_knownHosts) ?? SshLogin.OwnFile("known_hosts");
        if (hosts.Count > 0 && path is not null)
        {
            var body = new HostsApi.ApproveKnown(Flags.ReadText(_knownHosts.Name, path), [.. hosts.Select(h => h.Id)]);
            var results = await session.Api.PostAsync<List<KnownHostAnswer>>("/hosts/approve-known", body);
            ThrowIfAny(results.Where(r => r.Code is not (null or "Hosts.KnownHostMissing")).Select(r => $"{path}: {r.Problem}"));
            hosts = [.. hosts.IntersectBy(results.Where(r => r.Problem is not null).Select(r => r.Id), h => h.Id)];
        }

        if (hosts.Count == 0)
        {
            return;
        }

        Terminal.Print("Unknown host keys. On a host's console, this prints its own: ssh-keyscan localhost | ssh-keygen -lf -", "bold");
        Terminal.PrintTable("ADDRESS PORT FINGERPRINT", hosts.Select(h => new object?[] { h.Address, h.Port, h.SeenFingerprint }));
        if (!session.Line.GetValue(_acceptNew))
        {
            Terminal.Confirm("Are these the keys of your hosts?", $"{_knownHosts.Name} FILE or {_acceptNew.Name}");
        }

        foreach (var host in hosts)
        {
            await session.Api.PostAsync<HostAnswer>($"/hosts/{host.Id}/trust", new HostsApi.Trust(host.SeenFingerprint, Replace: false));
        }
    }

    private static async Task<List<HostAnswer>> ProbeAsync(PanelClient api, IEnumerable<Guid> ids) =>
        [.. (await Task.WhenAll(ids.Select(id => api.PostAsync<HostAnswer>($"/hosts/{id}/probe")))).Where(h => h.LastError is not null)];

    private static void ThrowIfAny(IEnumerable<string?> problems)
    {
        if (string.Join('\n', problems) is { Length: > 0 } text)
        {
            throw new CommandException(text);
        }
    }
}
