using System.Text;
using ClusterPanel.Infrastructure.Packages;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class RenderedChartTests
{
    [Theory]
    [InlineData("    \"helm.sh/hook\": test", "Helm hooks (test)")]
    [InlineData("    helm.sh/hook: pre-delete, post-upgrade", "Helm hooks (post-upgrade, pre-delete)")]
    [InlineData("  annotations: {a: b, helm.sh/hook: 'pre-install'}", "Helm hooks (pre-install)")]
    [InlineData("    helm.sh/hook-weight: \"5\"", null)]
    [InlineData("    # helm.sh/hook: test", null)]
    [InlineData("    helm.sh/chart: shop-1.0", null)]
    public void Notes_Annotation_NameOnlyHooks(string line, string? note) => AssertNote(line, note);

    [Theory]
    [InlineData("RSA PRIVATE KEY", "a private key")]
    [InlineData("PRIVATE KEY", "a private key")]
    [InlineData("ENCRYPTED PRIVATE KEY", "a private key")]
    [InlineData("CERTIFICATE", null)]
    public void Notes_PemFileAsTextOrInASecret_NameOnlyPrivateKeys(string label, string? note)
    {
        var beginning = $"-----BEGIN {label}-----";

        AssertNote($"    {beginning}", note);
        AssertNote($"  tls.key: {Convert.ToBase64String(Encoding.ASCII.GetBytes($"{beginning}\n{new string('A', 64)}"))}", note);
        AssertNote($"    description: It begins with {beginning}", null);
    }

    [Theory]
    [InlineData("- --entrypoints.metrics.address=$(METRICS_ADDRESS)", true)]
    [InlineData("clusterpanel.io/redirects-http: yes", false)]
    public void In_Gateway_HasMetricsIfItUsesTheVariable(string line, bool hasMetrics)
    {
        var files = new AddOnFiles();
        var manifest = System.Text.Encoding.UTF8.GetBytes($"clusterpanel.io/gateway: traefik\n{line}\n");
        files.Read("addons/edge.yaml", new MemoryStream(manifest), 1);

        Assert.Equal(hasMetrics, files.In([]).Single().HasMetrics);
    }

    [Fact]
    public void In_ManifestWithTheLabel_IsTheGateway()
    {
        var files = new AddOnFiles();
        files.Read("addons/edge.yaml", new MemoryStream("  labels:\n    clusterpanel.io/gateway: traefik\n"u8.ToArray()), 1);
        files.Read("addons/traefik.yaml", new MemoryStream("kind: Pod\n"u8.ToArray()), 1);

        Assert.Equal([("edge", true), ("traefik", false)], files.In([]).Select(a => (a.Name, a.IsGateway)));
    }

    private static void AssertNote(string line, string? expected)
    {
        var files = new AddOnFiles();
        files.Read("addons/shop.yaml", new MemoryStream(Encoding.UTF8.GetBytes(line)), line.Length);

        var notes = files.Notes([]).Select(n => n.English).ToList();

        Assert.Equal(expected is null ? 0 : 1, notes.Count);
        Assert.All(notes, note => Assert.Contains(expected!, note, StringComparison.Ordinal));
    }
}
