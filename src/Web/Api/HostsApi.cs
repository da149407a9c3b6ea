using ClusterPanel.Core;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using Microsoft.AspNetCore.Http.HttpResults;
using HostAnswer = ClusterPanel.Web.Api.Contracts.HostAnswer;
using KnownHostAnswer = ClusterPanel.Web.Api.Contracts.KnownHostAnswer;

namespace ClusterPanel.Web.Api;

/// <summary>The inventory.</summary>
internal static class HostsApi
{
    /// <summary>Hosts to add.</summary>
    /// <param name="CredentialId">ID of the credential that the panel uses to log in.</param>
    /// <param name="List">One host or range per line, "name address[:port] [user]"; CSV with a header; or an installer's file.</param>
    /// <param name="Hosts">Alternative to list: one object per host.</param>
    /// <param name="Password">The credential's password again. Required if an Operator adds hosts outside its scope.</param>
    /// <param name="PrivateKey">The credential's private key again, instead of the password.</param>
    /// <param name="SudoPassword">The credential's sudo password again, if it has its own.</param>
    /// <param name="BastionId">ID of the host through which the panel reaches these hosts. Default: it connects directly.</param>
    internal sealed record AddHosts(
        Guid? CredentialId,
        string? List,
        IReadOnlyList<AddHost?>? Hosts,
        string? Password,
        string? PrivateKey,
        string? SudoPassword,
        Guid? BastionId
    )
    {
        /// <summary>Does not contain the secrets.</summary>
        public override string ToString() => nameof(AddHosts);
    }

    /// <summary>A host to add.</summary>
    /// <param name="Name">Name in the inventory.</param>
    /// <param name="Address">IP address or DNS name.</param>
    /// <param name="Port">SSH port. Default: 22.</param>
    /// <param name="User">SSH user. Default: the credential's.</param>
    internal sealed record AddHost(string? Name, string? Address, int? Port, string? User);

    /// <summary>How the panel reaches a host. Fields that are missing keep their values.</summary>
    /// <param name="Address">IP address or DNS name.</param>
    /// <param name="Port">SSH port.</param>
    /// <param name="User">SSH user. An empty text selects the credential's.</param>
    /// <param name="CredentialId">ID of the credential that the panel uses to log in.</param>
    /// <param name="Password">The credential's password again. Required if an Operator leaves the credential's scope.</param>
    /// <param name="PrivateKey">The credential's private key again, instead of the password.</param>
    /// <param name="SudoPassword">The credential's sudo password again, if it has its own.</param>
    /// <param name="BastionId">ID of the host through which the panel reaches this one. Only zeros: it connects directly.</param>
    internal sealed record ChangeHost(
        string? Address,
        int? Port,
        string? User,
        Guid? CredentialId,
        string? Password,
        string? PrivateKey,
        string? SudoPassword,
        Guid? BastionId
    )
    {
        /// <summary>Does not contain the secrets.</summary>
        public override string ToString() => nameof(ChangeHost);
    }

    /// <summary>A network in which to look for hosts.</summary>
    /// <param name="Network">A private IPv4 network of at most 1024 addresses, for example 10.0.0.0/24, or 10.0.0.0/24:2222.</param>
    internal sealed record ScanNetwork(string? Network);

    /// <summary>Labels of several hosts.</summary>
    /// <param name="HostIds">IDs of the hosts.</param>
    /// <param name="Add">Labels to add, separated by commas.</param>
    /// <param name="Remove">Labels to remove, separated by commas.</param>
    internal sealed record ChangeLabels(IReadOnlyList<Guid>? HostIds, string? Add, string? Remove);

    /// <summary>Approval of a host key.</summary>
    /// <param name="Fingerprint">Fingerprint of the host key that you verified.</param>
    /// <param name="Replace">True to replace a key that was approved before.</param>
    internal sealed record Trust(string? Fingerprint, bool Replace);

    /// <summary>A login that installs the public half of the credential's private key.</summary>
    /// <param name="Password">Password of the host's user, also for sudo. The panel uses it once and does not store it.</param>
    internal sealed record InstallKey(string? Password)
    {
        /// <summary>Does not contain the password.</summary>
        public override string ToString() => nameof(InstallKey);
    }

    /// <summary>A fix that the preflight checks offer for the host.</summary>
    /// <param name="Check">Key or title of the check, for example "files".</param>
    /// <param name="Command">One of the commands in the check's result, unchanged.</param>
    /// <param name="Input">What the command needs, if anything: the host's name to confirm it, or the address of a nameserver.</param>
    internal sealed record FixHost(string? Check, string? Command, string? Input);

    /// <summary>Fixes to undo.</summary>
    /// <param name="Check">Key or title of the check for which the host was fixed.</param>
    internal sealed record UndoFix(string? Check);

    /// <summary>Host keys to approve.</summary>
    /// <param name="KnownHosts">The text of a known_hosts file, or the output of ssh-keyscan.</param>
    /// <param name="HostIds">The hosts to approve. Default: all.</param>
    internal sealed record ApproveKnown(string? KnownHosts, IReadOnlyList<Guid>? HostIds = null);

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List hosts, by name");
        group.MapPost("", AddAsync).WithSummary("Add hosts and read their host keys");
        group.MapPost("/scan", ScanAsync).WithSummary("Find SSH servers in a network that are not in the inventory");
        group.MapGet("/{id:guid}", FindAsync).WithSummary("Get a host");
        group.MapPut("/{id:guid}", ChangeAsync).WithSummary("Change the address, port, user, credential or bastion of a host");
        group.MapPost("/labels", LabelAsync).WithSummary("Add and remove labels of several hosts");
        group.MapDelete("/{id:guid}", DeleteAsync).WithSummary("Delete a host that is not in a cluster");
        group.MapPost("/{id:guid}/read-key", ReadKeyAsync).WithSummary("Read the host key that the host presents");
        group.MapPost("/{id:guid}/trust", TrustAsync).WithSummary("Approve the host key");
        group.MapPost("/{id:guid}/install-key", InstallKeyAsync).WithSummary("Install the credential's public key, then refresh the facts");
        group
            .MapPost("/approve-known", ApproveKnownAsync)
            .WithSummary("Approve the keys of a known_hosts file for hosts without an approved one");
        group.MapPost("/{id:guid}/probe", RefreshAsync).WithSummary("Refresh the host's facts");
        group.MapPost("/{id:guid}/fix", FixAsync).WithSummary("Fix the host for a preflight check, then refresh the facts");
        group.MapPost("/{id:guid}/undo-fix", UndoFixAsync).WithSummary("Undo all fixes for a preflight check, then refresh the facts");
    }

    private static async Task<Page<HostAnswer>> ListAsync(int? skip, int? take, HostService hosts, CancellationToken cancellationToken) =>
        Page<HostAnswer>.Of(await hosts.ListAsync(cancellationToken), skip, take, HostAnswer.Of);

    private static async Task<Results<Ok<HostAnswer>, NotFound>> FindAsync(
        Guid id,
        HostService hosts,
        CancellationToken cancellationToken
    ) => await hosts.FindAsync(id, cancellationToken) is { } host ? TypedResults.Ok(HostAnswer.Of(host)) : TypedResults.NotFound();

    private static async Task<Created<IReadOnlyList<HostAnswer>>> AddAsync(
        AddHosts body,
        HostService hosts,
        CancellationToken cancellationToken
    )
    {
        IEnumerable<NewHost> objects = (body.Hosts ?? []).Select(h => new NewHost(h?.Name ?? "", h?.Address ?? "", h?.Port ?? 22, h?.User));
        List<NewHost> requested = [.. objects, .. body.List is { } list ? HostList.Parse(list) : []];
        var added = await hosts.AddAsync(
            [.. requested.Select(h => h with { BastionId = body.BastionId })],
            body.CredentialId ?? Guid.Empty,
            Secrets(body.Password, body.PrivateKey, body.SudoPassword),
            cancellationToken
        );
        var seen = await Task.WhenAll(added.Select(h => hosts.ReadKeyAsync(h.Id, cancellationToken)));
        return TypedResults.Created($"{ApiRoutes.Root}/hosts", (IReadOnlyList<HostAnswer>)[.. seen.Select(HostAnswer.Of)]);
    }

    private static Task<IReadOnlyList<string>> ScanAsync(ScanNetwork body, HostScanService scans, CancellationToken cancellationToken) =>
        scans.ScanAsync(body.Network, cancellationToken);

    private static async Task<HostAnswer> ChangeAsync(Guid id, ChangeHost body, HostService hosts, CancellationToken cancellationToken)
    {
        var host = await hosts.FindAsync(id, cancellationToken) ?? throw new NotFoundException(ApiMessages.HostNotFound);
        var connection = new HostConnection(
            body.Address ?? host.Address,
            body.Port ?? host.Port,
            body.User is null ? host.User
                : body.User.Length == 0 ? null
                : body.User,
            body.CredentialId ?? host.CredentialId,
            body.BastionId == Guid.Empty ? null : body.BastionId ?? host.BastionId
        );
        return HostAnswer.Of(
            await hosts.ChangeAsync(id, connection, Secrets(body.Password, body.PrivateKey, body.SudoPassword), cancellationToken)
        );
    }

    private static async Task<NoContent> LabelAsync(ChangeLabels body, HostService hosts, CancellationToken cancellationToken)
    {
        await hosts.LabelAsync(body.HostIds ?? [], body.Add, body.Remove, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> DeleteAsync(Guid id, HostService hosts, CancellationToken cancellationToken)
    {
        await hosts.DeleteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<HostAnswer> ReadKeyAsync(Guid id, HostService hosts, CancellationToken cancellationToken) =>
        HostAnswer.Of(await hosts.ReadKeyAsync(id, cancellationToken));

    private static async Task<HostAnswer> TrustAsync(Guid id, Trust body, HostService hosts, CancellationToken cancellationToken) =>
        HostAnswer.Of(
            await hosts.TrustAsync(
                id,
                body.Fingerprint ?? throw new Core.InvalidInputException("fingerprint", ApiMessages.FingerprintMissing),
                body.Replace,
                cancellationToken
            )
        );

    private static async Task<HostAnswer> InstallKeyAsync(
        Guid id,
        InstallKey body,
        PublicKeyService keys,
        HostService hosts,
        CancellationToken cancellationToken
    )
    {
        await keys.InstallAsync(id, body.Password ?? "", cancellationToken);
        return HostAnswer.Of(await hosts.ProbeAsync(id, cancellationToken));
    }

    private static async Task<IReadOnlyList<KnownHostAnswer>> ApproveKnownAsync(
        ApproveKnown body,
        HostService hosts,
        CancellationToken cancellationToken
    ) => [.. (await hosts.ApproveKnownAsync(body.KnownHosts ?? "", body.HostIds, cancellationToken)).Select(KnownHostAnswer.Of)];

    private static async Task<HostAnswer> RefreshAsync(Guid id, HostService hosts, CancellationToken cancellationToken) =>
        HostAnswer.Of(await hosts.ProbeAsync(id, cancellationToken));

    private static async Task<HostAnswer> FixAsync(
        Guid id,
        FixHost body,
        HostFixService fixes,
        HostService hosts,
        CancellationToken cancellationToken
    )
    {
        var command = body.Command ?? throw new Core.InvalidInputException("command", ApiMessages.FixMissing);
        await fixes.FixAsync(id, EarlierCheckNames.KeyOf(body.Check ?? "", PreflightChecks.All), command, body.Input, cancellationToken);
        return HostAnswer.Of(await hosts.ProbeAsync(id, cancellationToken));
    }

    private static async Task<HostAnswer> UndoFixAsync(
        Guid id,
        UndoFix body,
        HostFixService fixes,
        HostService hosts,
        CancellationToken cancellationToken
    )
    {
        await fixes.UndoAsync(id, EarlierCheckNames.KeyOf(body.Check ?? "", PreflightChecks.All), cancellationToken);
        return HostAnswer.Of(await hosts.ProbeAsync(id, cancellationToken));
    }

    private static CredentialSecrets Secrets(string? password, string? privateKey, string? sudoPassword) =>
        new()
        {
            Password = password,
            PrivateKey = privateKey,
            SudoPassword = sudoPassword,
        };
}
