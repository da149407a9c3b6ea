namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Packages of a real Kubernetes, which <c>lab/real/make-package</c> makes once. Without micromamba, tests are skipped.</summary>
internal static class RealPackage
{
    /// <summary>The user's own package for the tests that work with any version, or null.</summary>
    public static string? Own => Variable("CLUSTERPANEL_KUBE_PACKAGE");

    /// <summary>Why there is no real package at all, or null.</summary>
    public static string? Missing => Own is null ? NotMade : null;

    private static string? NotMade =>
        LabHosts.Missing
        ?? (
            (Variable("PATH") ?? "").Split(':').Any(folder => File.Exists(Path.Combine(folder, "micromamba")))
                ? null
                : "needs a real Kubernetes: install micromamba"
        );

    /// <summary>The package of a version, such as 1.34.</summary>
    public static Task<string> OfAsync(string version, params string[] options)
    {
        Assert.SkipWhen(NotMade is not null, NotMade ?? "");
        return LabPackage.MakeAsync("real/make-package", [.. options, version]);
    }

    /// <summary>The user's own package, or else that of this version.</summary>
    public static async Task<string> AnyAsync(string version = "1.34") => Own ?? await OfAsync(version);

    /// <summary>A package with Docker, as Sealos' were up to 1.19: from the user's own old one, or else of this version.</summary>
    public static async Task<string> WithDockerAsync(string version) =>
        await LabPackage.MakeAsync("imitations/make", "docker", Variable("CLUSTERPANEL_OLD_KUBE_PACKAGE") ?? await OfAsync(version));

    private static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
