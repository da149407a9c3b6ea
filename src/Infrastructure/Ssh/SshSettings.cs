namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Limits and timeouts of the SSH layer.</summary>
public sealed record SshSettings
{
    /// <summary>Connections that are opened at once, for all hosts.</summary>
    public int Dials { get; init; } = 50;

    /// <summary>
    /// Commands at once on one host. sshd's MaxSessions is 10 by default, of which two are left for checks. If it is lower, commands use
    /// several connections.
    /// </summary>
    public int Channels { get; init; } = 8;

    /// <summary>Timeout for each response while connecting, logging in or opening a channel.</summary>
    public TimeSpan AnswerTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Timeout for a whole login, and for the start of the first command after it.</summary>
    public TimeSpan DialTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Timeout for the greeting of each address when a network is scanned. Most do not respond.</summary>
    public TimeSpan ScanTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How often a login is retried if sshd disconnects before its greeting (MaxStartups).</summary>
    public int DialRetries { get; init; } = 6;

    /// <summary>
    /// The shortest pause before a retry if sshd blocks the panel's address. PerSourcePenalties blocks it for 15 seconds or more, whether
    /// the panel retries or not.
    /// </summary>
    public TimeSpan PenaltyPause { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Interval of the messages on a connection while commands run. They reveal a host that has restarted.</summary>
    public TimeSpan KeepAlive { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Interval of those messages between commands, where only firewalls need them. Hundreds of connections wait for their next reading.
    /// </summary>
    public TimeSpan IdleKeepAlive { get; init; } = TimeSpan.FromSeconds(45);

    /// <summary>The panel checks a connection that was silent for this time.</summary>
    public TimeSpan ProbeAfter { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Timeout for that check. Then the panel closes the connection.</summary>
    public TimeSpan ProbeTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>An upload fails if the host receives too little in this time (<see cref="UploadPace"/>).</summary>
    public TimeSpan UploadStall { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Unused connections are closed after this time.</summary>
    public TimeSpan KeepUnused { get; init; } = TimeSpan.FromSeconds(10);
}
