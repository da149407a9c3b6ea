namespace ClusterPanel.Core.Clusters;

/// <summary>
/// The changeable <see cref="ClusterSettings"/> that a request or a file names. A null keeps the stored value, and an empty text or list
/// removes it. Users cannot read stored secrets, so an entry without its secret keeps that too.
/// </summary>
public sealed record PartialSettings
{
    public string? KubeadmConfiguration { get; init; }
    public IReadOnlyList<KubeadmPatch>? Patches { get; init; }
    public bool? WithoutKubeProxy { get; init; }
    public bool? WithoutCoreDns { get; init; }
    public bool? WorkloadsOnMasters { get; init; }
    public IReadOnlyList<string>? LoadBalancerIps { get; init; }
    public bool? Metrics { get; init; }
    public IReadOnlyList<(string Path, ClusterSecret? Content)>? Files { get; init; }
    public PartialAuditLog? AuditLog { get; init; }
    public bool? EncryptsSecrets { get; init; }
    public HardeningLevel? Hardening { get; init; }
    public IReadOnlyList<Registry>? Registries { get; init; }
    public ImageProxy? ImageProxy { get; init; }

    public ClusterSettings ApplyTo(ClusterSettings stored)
    {
        // What hardening switches on depends on the owner's flags, and the other fields win.
        var own = Merge(stored);
        return Hardening is { } level ? Merge(HardeningProfile.Choose(own, level)) : own;
    }

    private ClusterSettings Merge(ClusterSettings stored) =>
        stored with
        {
            KubeadmConfiguration = Filled(KubeadmConfiguration ?? stored.KubeadmConfiguration),
            Patches = Replace(stored.Patches, Patches),
            WithoutKubeProxy = WithoutKubeProxy ?? stored.WithoutKubeProxy,
            WithoutCoreDns = WithoutCoreDns ?? stored.WithoutCoreDns,
            WorkloadsOnMasters = WorkloadsOnMasters ?? stored.WorkloadsOnMasters,
            LoadBalancerIps = Replace(stored.LoadBalancerIps, LoadBalancerIps),
            Metrics = Metrics ?? stored.Metrics,
            Files = Replace(stored.Files, Files?.Select(f => Merge(f, stored.Files?.FirstOrDefault(s => s.Path == f.Path)))),
            AuditLog = AuditLog is null ? stored.AuditLog : Merge(AuditLog, stored.AuditLog ?? new()),
            EncryptsSecrets = EncryptsSecrets ?? stored.EncryptsSecrets,
            Registries = Replace(
                stored.Registries,
                Registries?.Select(r => Merge(r, stored.Registries?.FirstOrDefault(s => s.Host == r.Host)))
            ),
            ImageProxy = ImageProxy is null ? stored.ImageProxy : Merge(ImageProxy, stored.ImageProxy),
        };

    private static IReadOnlyList<T>? Replace<T>(IReadOnlyList<T>? stored, IEnumerable<T>? given) =>
        given?.ToList() switch
        {
            null => stored,
            [] => null,
            var items => items,
        };

    // The rules for files refuse one without any content.
    private static MasterFile Merge((string Path, ClusterSecret? Content) given, MasterFile? stored) =>
        new(given.Path, given.Content ?? stored?.Content ?? new(""));

    private static AuditLog? Merge(PartialAuditLog given, AuditLog stored) =>
        given.Enabled == false
            ? null
            : new()
            {
                Policy = Filled(given.Policy ?? stored.Policy),
                MaxAgeDays = given.MaxAgeDays ?? stored.MaxAgeDays,
                MaxBackups = given.MaxBackups ?? stored.MaxBackups,
                MaxSizeMiB = given.MaxSizeMiB ?? stored.MaxSizeMiB,
            };

    private static Registry Merge(Registry given, Registry? stored) =>
        given with
        {
            Ca = Filled(given.Ca),
            User = Filled(given.User),
            Password = given.Password ?? (Filled(given.User) is null ? null : stored?.Password),
        };

    // Another proxy must not receive the stored password.
    private static ImageProxy? Merge(ImageProxy given, ImageProxy? stored) =>
        given.Url == ""
            ? null
            : given with
            {
                User = Filled(given.User),
                Password = given.Password ?? (Filled(given.User) is not null && stored?.Url == given.Url ? stored.Password : null),
            };

    private static string? Filled(string? text) => string.IsNullOrEmpty(text) ? null : text;
}
