using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Backups;

/// <summary>Checks a target before it is stored.</summary>
internal static partial class TargetRules
{
    private const int LongestName = 100;
    private const int LongestText = 500;
    private const int LongestKey = 64 * 1024;

    /// <summary>The secrets to store: the given ones, or the stored ones if they still go to the same server.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    public static TargetSecrets Check(
        BackupTarget target,
        TargetSecrets given,
        (BackupTarget Target, TargetSecrets Secrets)? stored,
        IPrivateKeys keys
    )
    {
        List<FieldError> errors = [];
        if (!InputText.IsName(target.Name, LongestName) || target.Name == BackupTarget.Disk.Name)
        {
            errors.Add(new("name", BackupMessages.TargetNameInvalid(LongestName, BackupTarget.Disk.Name)));
        }

        errors.AddRange(
            target switch
            {
                { S3: { } s3, Sftp: null } => Check(s3),
                { S3: null, Sftp: { } sftp } => Check(sftp),
                _ => [new("s3", BackupMessages.TargetKindMissing)],
            }
        );
        given = new(string.IsNullOrEmpty(given.Password) ? null : given.Password, target.Sftp is null ? null : Given(given.PrivateKey));
        var secrets = given == new TargetSecrets() && stored is { } old && Server(old.Target).Equals(Server(target)) ? old.Secrets : given;
        if (secrets == new TargetSecrets() || secrets.Password?.Length > LongestText)
        {
            errors.Add(
                target.Sftp is null
                    ? new("s3.secretKey", BackupMessages.SecretKeyMissing)
                    : new("sftp.password", BackupMessages.LoginMissing)
            );
        }
        else if (given.PrivateKey is { } key && keys.Check(key.Length > LongestKey ? "" : key, given.Password) is { } wrong)
        {
            errors.Add(wrong with { Field = wrong.Field == "privateKey" ? "sftp.privateKey" : "sftp.password" });
        }

        InvalidInputException.ThrowIfAny(errors);
        return secrets;
    }

    public static IEnumerable<FieldError> CheckServer(string host, int port)
    {
        if (!InputText.IsName(host, LongestText) || Uri.CheckHostName(host) == UriHostNameType.Unknown)
        {
            yield return new("sftp.host", BackupMessages.HostInvalid);
        }

        if (port is < 1 or > ushort.MaxValue)
        {
            yield return new("sftp.port", BackupMessages.PortInvalid);
        }
    }

    /// <summary>True for a name that leaves no folder.</summary>
    public static bool IsFileName(string? name) => name is not null && FileName().IsMatch(name);

    private static string? Given(string? key) => string.IsNullOrWhiteSpace(key) ? null : PrivateKeyText.Read(key).Text;

    // Whoever changes these could have the secrets sent to a server of their own.
    private static object Server(BackupTarget target) =>
        (target.S3?.Endpoint, target.S3?.AccessKey, target.Sftp?.Host, target.Sftp?.Port, target.Sftp?.User, target.Sftp?.HostKey);

    private static IEnumerable<FieldError> Check(S3Settings s3)
    {
        if (
            !InputText.IsName(s3.Endpoint, LongestText)
            || !Uri.TryCreate(s3.Endpoint, UriKind.Absolute, out var url)
            || url is not { Scheme: "http" or "https", UserInfo: "", PathAndQuery: "/", Fragment: "" }
        )
        {
            yield return new("s3.endpoint", BackupMessages.EndpointInvalid);
        }

        foreach (var (field, text) in new[] { ("s3.bucket", s3.Bucket), ("s3.region", s3.Region) }.Where(f => !IsFileName(f.Item2)))
        {
            yield return new(field, BackupMessages.WordInvalid(InputText.Shown(text)));
        }

        if (s3.Prefix != "" && (s3.Prefix.Length > LongestText || !s3.Prefix.Split('/').All(IsFileName)))
        {
            yield return new("s3.prefix", BackupMessages.WordInvalid(InputText.Shown(s3.Prefix)));
        }

        if (!InputText.IsName(s3.AccessKey, LongestText))
        {
            yield return new("s3.accessKey", BackupMessages.AccessKeyMissing);
        }

        if (s3.Authorities != "" && (s3.Authorities.Length > LongestKey || !AreCertificates(s3.Authorities)))
        {
            yield return new("s3.authorities", BackupMessages.AuthoritiesInvalid);
        }
    }

    private static IEnumerable<FieldError> Check(SftpSettings sftp) =>
        [
            .. CheckServer(sftp.Host, sftp.Port),
            .. InputText.IsName(sftp.User, LongestName) ? [] : new FieldError[] { new("sftp.user", BackupMessages.UserMissing) },
            .. InputText.IsName(sftp.Folder, LongestText) ? [] : new FieldError[] { new("sftp.folder", BackupMessages.FolderMissing) },
            .. Fingerprint().IsMatch(sftp.HostKey) ? [] : new FieldError[] { new("sftp.hostKey", BackupMessages.HostKeyInvalid) },
        ];

    private static bool AreCertificates(string text)
    {
        try
        {
            // Viewers can read the text.
            return CertificateBundle.Read(text).Count > 0 && !text.Contains("PRIVATE KEY", StringComparison.Ordinal);
        }
        catch (FormatException)
        {
            return false;
        }
    }

    [GeneratedRegex(@"\A[A-Za-z0-9_][A-Za-z0-9_.-]{0,199}\z", RegexOptions.CultureInvariant)]
    private static partial Regex FileName();

    [GeneratedRegex(@"\ASHA256:[A-Za-z0-9+/]{43}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Fingerprint();
}
