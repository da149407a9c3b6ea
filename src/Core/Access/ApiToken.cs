namespace ClusterPanel.Core.Access;

/// <summary>A token that a program uses instead of a password. The panel stores only its hash.</summary>
public sealed class ApiToken
{
    /// <summary>ID of the token's record.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>ID of the account that owns the token.</summary>
    public required string UserId { get; init; }

    /// <summary>Name of the owner. Only lists of tokens contain it.</summary>
    public string Owner { get; set; } = "";

    /// <summary>What the token is for. Unique among the owner's tokens.</summary>
    public required string Name { get; init; }

    /// <summary>The maximum role of the token. If its owner has a lower role, that one applies.</summary>
    public required Role Role { get; init; }

    /// <summary>The permission Manage accounts: the token may change accounts and revoke tokens, as far as its role allows.</summary>
    public bool ManagesAccounts { get; set; }

    /// <summary>When the owner created the token.</summary>
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>When the token expires.</summary>
    public required DateTimeOffset ExpiresAt { get; init; }

    /// <summary>SHA-256 of the token, in hexadecimal. A token has 256 random bits and therefore needs no slow hash.</summary>
    public required string Hash { get; init; }
}
