namespace ClusterPanel.Core.Builds;

internal static class BuildMessages
{
    public const string BuildMissing = "This build no longer exists. Start a new one.";

    public const string BasisUnsuitable = "Choose a registered package for the same architecture.";

    public static string PasswordMissing(SourceCredential credential) => $"Enter the password of {credential}.";

    public static string PasswordNeededAgain(SourceCredential credential) =>
        $"Enter the password of {credential} again: with another proxy, other CAs or a new mirror without TLS, others could read it.";

    // Parts of the audit log's entries.
    public const string AuditedSources = "package sources";

    public static string Sources(PackageSources sources) =>
        string.Join(", ", sources.Mirrors.DefaultIfEmpty("upstream"))
        + (sources.Proxy.Length > 0 ? $"; proxy {sources.Proxy}" : "")
        + (sources.Authorities.Length > 0 ? "; own CAs" : "")
        + string.Concat(sources.Credentials.Select(c => $"; user {c}"));
}
