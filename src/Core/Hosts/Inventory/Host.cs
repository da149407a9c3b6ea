namespace ClusterPanel.Core.Hosts;

/// <summary>A machine in the inventory that the panel reaches over SSH. It may be in a cluster.</summary>
public sealed class Host
{
    /// <summary>ID of the host. It is never reused.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>The unique name in the inventory. The machine's own hostname can differ.</summary>
    public required string Name { get; set; }

    /// <summary>IP address or DNS name that the panel connects to.</summary>
    public required string Address { get; set; }

    /// <summary>TCP port of the SSH server.</summary>
    public int Port { get; set; } = 22;

    /// <summary>User that replaces the credential's, or null.</summary>
    public string? User { get; set; }

    /// <summary>ID of the credential for logging in.</summary>
    public required Guid CredentialId { get; set; }

    /// <summary>ID of the host through which the panel reaches this one, or null if it connects directly.</summary>
    public Guid? BastionId { get; set; }

    /// <summary>Labels, separated by commas (<see cref="HostLabels"/>).</summary>
    public string Labels { get; set; } = "";

    /// <summary>The approved host key. Null until a user approves one: the panel only reads the key before.</summary>
    public HostKey? TrustedKey { get; set; }

    /// <summary>The host key that the host presented last. Differs from <see cref="TrustedKey"/> if it changed.</summary>
    public HostKey? SeenKey { get; set; }

    /// <summary>The facts that were read last, or null.</summary>
    public HostFacts? Facts { get; set; }

    /// <summary>When <see cref="Facts"/> were read.</summary>
    public DateTimeOffset? FactsAt { get; set; }

    /// <summary>When the host last let the panel log in or run a command, or null.</summary>
    public DateTimeOffset? AnsweredAt { get; set; }

    /// <summary>Why the last connection failed, as a sentence. Null if it succeeded.</summary>
    public Message? LastError { get; set; }

    /// <summary>For optimistic concurrency. Every update increments it.</summary>
    public int Version { get; set; }

    /// <summary>True if the panel can reach other hosts through this one: its key is approved, and the panel connects directly.</summary>
    public bool CanBeBastion => TrustedKey is not null && BastionId is null;

    /// <summary>The most important fact about the state of the host.</summary>
    public HostCondition Condition =>
        this switch
        {
            { TrustedKey: { } trusted, SeenKey: { } seen } when trusted.Fingerprint != seen.Fingerprint => HostCondition.KeyChanged,
            { TrustedKey: null, SeenKey: null } => HostCondition.KeyNotRead,
            { TrustedKey: null } => HostCondition.WaitsForApproval,
            { LastError: not null } => HostCondition.Failing,
            { Facts: null } => HostCondition.NoFacts,
            _ => HostCondition.Usable,
        };

    /// <summary>Address and port: <c>10.0.0.1</c>, <c>10.0.0.1:2222</c> or <c>[fd00::1]:2222</c>.</summary>
    public string Endpoint =>
        Port == 22 ? Address
        : Address.Contains(':') ? $"[{Address}]:{Port}"
        : $"{Address}:{Port}";

    /// <summary>A copy with another last contact.</summary>
    public Host CopyWith(DateTimeOffset? answeredAt, Message? lastError)
    {
        var copy = (Host)MemberwiseClone();
        (copy.AnsweredAt, copy.LastError) = (answeredAt, lastError);
        return copy;
    }

    /// <summary>Replaces a generated name, which clients can still use (<see cref="HostNaming"/>). The host must have facts.</summary>
    public void Rename(string name)
    {
        Facts = Facts! with { GeneratedName = Facts.GeneratedName ?? Name };
        Name = name;
        Version++;
    }
}
