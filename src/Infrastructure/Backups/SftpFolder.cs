using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;
using Renci.SshNet;
using Renci.SshNet.Common;

namespace ClusterPanel.Infrastructure.Backups;

/// <summary>A folder on an SFTP server whose key is pinned.</summary>
internal sealed class SftpFolder(SftpSettings settings, TargetSecrets secrets, SourceClient source) : IBackupFolder
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(30);

    private SftpClient? _client;

    /// <summary>The fingerprint that the server has presented, or null.</summary>
    public string? SeenKey { get; private set; }

    public async Task WriteAsync(string name, Stream content, CancellationToken cancellationToken)
    {
        var (client, (path, part)) = (await ConnectAsync(cancellationToken), Paths(name));
        try
        {
            await client.UploadFileAsync(content, part, cancellationToken);
            await client.RenameFileAsync(part, path, cancellationToken);
        }
        catch (Exception e)
        {
            await Remains.RemoveAsync(token => client.DeleteFileAsync(part, token));

            // The protocol has no code for a full disk.
            if (e is SftpException { Message: "Failure" })
            {
                throw new ConflictException(TargetMessages.WriteRefused, e);
            }

            throw;
        }
    }

    public async Task<Stream> OpenAsync(string name, CancellationToken cancellationToken) =>
        await (await ConnectAsync(cancellationToken)).OpenAsync(Paths(name).Path, FileMode.Open, FileAccess.Read, cancellationToken);

    public async Task<long?> FindSizeAsync(string name, CancellationToken cancellationToken)
    {
        var client = await ConnectAsync(cancellationToken);
        try
        {
            return (await client.GetAttributesAsync(Paths(name).Path, cancellationToken)).Size;
        }
        catch (Exception e) when (e is SftpPathNotFoundException or SftpPermissionDeniedException)
        {
            return null;
        }
    }

    public async Task DeleteAsync(string name, CancellationToken cancellationToken)
    {
        var (client, (path, part)) = (await ConnectAsync(cancellationToken), Paths(name));
        foreach (var file in new[] { part, path })
        {
            try
            {
                await client.DeleteFileAsync(file, cancellationToken);
            }
            catch (SftpPathNotFoundException) { }
        }
    }

    public async Task<SftpClient> ConnectAsync(CancellationToken cancellationToken)
    {
        if (_client is not null)
        {
            return _client;
        }

        try
        {
            // By its address, so that the name cannot lead elsewhere after the check.
            var address = (await source.ResolveAsync(settings.Host, settings.Port, cancellationToken)).MinBy(a => a.AddressFamily)!;
            var connection = new ConnectionInfo(address.ToString(), settings.Port, settings.User, Logins()) { Timeout = ConnectTimeout };
            HostKeys.Prefer(connection, null);
            _client = new SftpClient(connection) { OperationTimeout = 2 * ConnectTimeout };
            _client.HostKeyReceived += (_, e) => e.CanTrust = (SeenKey = HostKey.Read(e.HostKey).Fingerprint) == settings.HostKey;
            await _client.ConnectAsync(cancellationToken);
            return _client;
        }
        catch (SourceException e)
        {
            throw new ConflictException(TargetMessages.AddressLocal($"{settings.Host}:{settings.Port}"), e);
        }
        catch (SshException e) when (SeenKey is not null && SeenKey != settings.HostKey)
        {
            throw new ConflictException(TargetMessages.HostKeyDiffers(SeenKey, settings.HostKey), e);
        }
    }

    public void Dispose()
    {
        _client?.Dispose();
        source.Dispose();
    }

    private AuthenticationMethod[] Logins() =>
        secrets switch
        {
            { PrivateKey: { } key } => [new PrivateKeyAuthenticationMethod(settings.User, PrivateKeys.Open(key, secrets.Password))],
            { Password: { } password } => PasswordLogin.Methods(settings.User, password, null, _ => { }),
            _ => [new NoneAuthenticationMethod(settings.User)],
        };

    private (string Path, string Part) Paths(string name) =>
        ($"{settings.Folder.TrimEnd('/')}/{name}", $"{settings.Folder.TrimEnd('/')}/.{name}.part");
}
