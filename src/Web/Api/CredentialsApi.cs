using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;
using CredentialKind = ClusterPanel.Web.Api.Contracts.CredentialKind;

namespace ClusterPanel.Web.Api;

/// <summary>How the panel logs in to hosts. Secrets are write-only.</summary>
internal static class CredentialsApi
{
    /// <summary>A credential to store, with its secrets.</summary>
    /// <param name="Name">Its name.</param>
    /// <param name="User">SSH user.</param>
    /// <param name="Kind">Password or PrivateKey.</param>
    /// <param name="Password">For the kind Password. For PrivateKey only if SSH servers require both.</param>
    /// <param name="PrivateKey">For the kind PrivateKey: the content of the key file, in OpenSSH, PEM or PuTTY format.</param>
    /// <param name="Passphrase">Passphrase of the private key.</param>
    /// <param name="CreateKey">True if the panel creates the key pair, for the kind PrivateKey. The hosts need its public key.</param>
    /// <param name="SudoPassword">Password for sudo, if the user is not root.</param>
    /// <param name="Scope">
    /// Hosts that may use it, such as <c>10.0.0.0/24</c>, <c>192.0.2.7</c> or <c>*.example.org</c>. Default: the addresses of its first
    /// hosts.
    /// </param>
    internal sealed record CredentialBody(
        string? Name,
        string? User,
        CredentialKind? Kind,
        string? Password,
        string? PrivateKey,
        string? Passphrase,
        bool CreateKey,
        string? SudoPassword,
        IReadOnlyList<string?>? Scope
    )
    {
        /// <summary>Does not contain the secrets.</summary>
        public override string ToString() => nameof(CredentialBody);
    }

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List credentials, by name and without secrets");
        group.MapPost("", AddAsync).WithSummary("Add a credential");
        group.MapPut("/{id:guid}", ChangeAsync).WithSummary("Change a credential; if the body has no secret, the stored ones stay");
        group.MapGet("/{id:guid}/public-key", PublicKeyAsync).WithSummary("Get the public half of a credential's private key");
        group.MapDelete("/{id:guid}", DeleteAsync).WithSummary("Delete a credential that no host uses");
    }

    private static async Task<Page<CredentialAnswer>> ListAsync(
        int? skip,
        int? take,
        CredentialService credentials,
        CancellationToken cancellationToken
    ) => Page<CredentialAnswer>.Of(await credentials.ListAsync(cancellationToken), skip, take, ContractMapping.ToContract);

    private static async Task<Created<CredentialAnswer>> AddAsync(
        CredentialBody body,
        CredentialService credentials,
        CancellationToken cancellationToken
    )
    {
        var kind = body.Kind
            ?? throw new InvalidInputException(
                "kind",
                ApiMessages.CredentialKindMissing(string.Join(" or ", Enum.GetNames<CredentialKind>()))
            );
        var added = await credentials.AddAsync(
            body.Name ?? "",
            body.User ?? "",
            kind.ToCore(),
            Secrets(body),
            Scope(body),
            cancellationToken
        );
        return TypedResults.Created($"{ApiRoutes.Root}/credentials", added.ToContract());
    }

    private static async Task<CredentialAnswer> ChangeAsync(
        Guid id,
        CredentialBody body,
        CredentialService credentials,
        CancellationToken cancellationToken
    )
    {
        var credential = (await credentials.ListAsync(cancellationToken)).FirstOrDefault(c => c.Id == id)
            ?? throw new NotFoundException(ApiMessages.CredentialNotFound);
        (credential.Name, credential.User) = (body.Name ?? credential.Name, body.User ?? credential.User);
        credential.Scope = Scope(body) ?? credential.Scope;
        var secrets = Secrets(body);
        if (body.Kind is { } kind && kind.ToCore() != credential.Kind)
        {
            throw new InvalidInputException("kind", ApiMessages.CredentialKindChanged(credential.Kind.ToContract()));
        }

        await credentials.UpdateAsync(credential, secrets.All().Any() || secrets.IsPanelKey ? secrets : null, cancellationToken);
        return credential.ToContract();
    }

    private static async Task<PublicKeyAnswer> PublicKeyAsync(Guid id, PublicKeyService keys, CancellationToken cancellationToken) =>
        ContractMapping.ToContract(await keys.FindAsync(id, cancellationToken));

    private static async Task<NoContent> DeleteAsync(Guid id, CredentialService credentials, CancellationToken cancellationToken)
    {
        await credentials.DeleteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static CredentialSecrets Secrets(CredentialBody body) =>
        new()
        {
            Password = body.Password,
            PrivateKey = body.PrivateKey,
            Passphrase = body.Passphrase,
            IsPanelKey = body.CreateKey,
            SudoPassword = body.SudoPassword,
        };

    private static CredentialScope? Scope(CredentialBody body) =>
        body.Scope is { } places ? CredentialScope.Parse(string.Join(',', places)) : null;
}
