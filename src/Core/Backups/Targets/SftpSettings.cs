namespace ClusterPanel.Core.Backups;

/// <summary>A folder on an SFTP server.</summary>
/// <param name="Host">Name or address of the server.</param>
/// <param name="User">The user, who needs no shell.</param>
/// <param name="Folder">The folder, absolute or below the user's own. It must exist.</param>
/// <param name="HostKey">Fingerprint of the server's key, as <c>ssh-keygen -l</c> prints it. Another key gets no login.</param>
public sealed record SftpSettings(string Host, int Port, string User, string Folder, string HostKey);
