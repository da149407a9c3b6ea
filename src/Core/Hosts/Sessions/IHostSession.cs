namespace ClusterPanel.Core.Hosts;

/// <summary>
/// A connection to a host whose key is approved, with root rights. Commands share an SSH connection. If it is lost, the next call
/// connects again. Every method throws a <see cref="HostException"/> if the host is unreachable or refuses the panel.
/// </summary>
public interface IHostSession : IAsyncDisposable
{
    /// <summary>The host at the other end.</summary>
    Host Host { get; }

    /// <summary>
    /// Algorithms with SHA-1 that the host's SSH server needs, by their names in SSH. Empty if it supports a current one.
    /// </summary>
    IReadOnlyList<string> OldAlgorithms => [];

    /// <summary>Runs a script as root and waits for its end. A failed script returns its exit code and throws no exception.</summary>
    /// <exception cref="HostTimeoutException">The command exceeded its time limit. It may still run on the host.</exception>
    Task<CommandResult> RunAsync(HostCommand command, CancellationToken cancellationToken);

    /// <summary>
    /// Uploads a file. Writes it under a temporary name, verifies its SHA-256 and renames it. Skips the upload if the host already has the
    /// file, and resumes an interrupted one.
    /// </summary>
    /// <param name="localPath">The file on the panel's disk.</param>
    /// <param name="remotePath">Absolute path on the host. A missing directory is created and only root can read it.</param>
    /// <param name="sha256">Expected SHA-256 of the content, in lowercase hexadecimal.</param>
    /// <param name="fence">Protects the scripts that write on the host.</param>
    /// <param name="progress">Receives the number of sent bytes, several times a second.</param>
    /// <param name="cancellationToken">Stops the upload. The host keeps the received part, so that another upload can resume.</param>
    /// <returns>False if the host already had the file.</returns>
    Task<bool> UploadAsync(
        string localPath,
        string remotePath,
        string sha256,
        IScriptFence fence,
        IProgress<UploadProgress>? progress,
        CancellationToken cancellationToken
    );

    /// <summary>True if the host's SSH server forwards connections to every address.</summary>
    Task<bool> AllowsForwardingAsync(CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Opens a port on the panel's loopback interface and forwards it over SSH to an address that the host can reach.</summary>
    /// <exception cref="ForwardingForbiddenException">The host's SSH server forbids it.</exception>
    Task<IPortForward> ForwardAsync(string address, int port, CancellationToken cancellationToken);
}
