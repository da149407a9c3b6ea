namespace ClusterPanel.Core.Builds;

internal static class BuildMessages
{
    private static readonly MessageCatalog Texts = new(nameof(BuildMessages));

    public static Message BuildMissing => Texts.Get();
    public static Message BasisUnsuitable => Texts.Get();

    public static Message PasswordMissing(SourceCredential credential) => Texts.Get([credential]);

    public static Message PasswordNeededAgain(SourceCredential credential) => Texts.Get([credential]);

    // Parts of the audit log's entries.
    public static Message AuditedSources => Texts.Get();

    public static Message Sources(PackageSources sources) =>
        (sources.Mirrors.Count > 0 ? string.Join(", ", sources.Mirrors) : Texts.Variant("Upstream"))
        + (sources.Proxy.Length > 0 ? Texts.Variant("Proxy", [sources.Proxy]) : "")
        + (sources.Authorities.Length > 0 ? Texts.Variant("Authorities") : "")
        + Message.Join("", sources.Credentials.Select(c => Texts.Variant("User", [c])));

    public static Message BuildTitle(string version, string architecture) => Texts.Get([version, architecture]);
}
