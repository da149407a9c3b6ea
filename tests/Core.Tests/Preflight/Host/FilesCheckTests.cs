using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class FilesCheckTests
{
    [Fact]
    public void Judge_PathsThatCannotBeWritten_FailsWithEachAndItsFix()
    {
        var result = Judge(
            Samples.Facts(1) with
            {
                ReadOnlyMounts = ["/usr"],
                ImmutablePaths = ["/etc/hosts", "/etc/fstab"],
                DanglingLinks = ["/opt"],
            }
        );

        Assert.Equal((Verdict.Failed, "/usr, /etc/hosts, /etc/fstab, /opt"), (result.Verdict, result.Measured));
        Assert.Contains("cannot write to /usr: mounted read-only", result.Fix?.English, StringComparison.Ordinal);
        Assert.Contains("chattr -i /etc/hosts /etc/fstab on the host", result.Fix?.English, StringComparison.Ordinal);
        Assert.Contains("link /opt does not exist", result.Fix?.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Judge_FileOfTheKubeadmConfigurationIsMissing_Fails()
    {
        var subject = new PreflightSubject(
            Samples.Host(1),
            Samples.Facts(1),
            NodeRole.ControlPlane,
            Samples.Package(),
            new ClusterRequest(),
            []
        )
        {
            MissingPaths = ["/etc/kubernetes/audit.yaml"],
        };

        var result = new FilesCheck().Judge(subject);

        Assert.Equal((Verdict.Failed, "/etc/kubernetes/audit.yaml"), (result.Verdict, result.Measured));
        Assert.Contains("Create it on every master", result.Fix?.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Judge_FlagNamesAFileThatIsNotMounted_FailsAndNamesIt()
    {
        var request = new ClusterRequest { Settings = Kubeadm.FileSamples.With("apiServer: {extraArgs: {oidc-ca-file: /srv/a}}") };

        var result = new FilesCheck().Judge(new(Samples.Host(1), Samples.Facts(1), NodeRole.ControlPlane, Samples.Package(), request, []));

        Assert.Equal(Verdict.Failed, result.Verdict);
        Assert.Contains("/srv/a", result.Fix?.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Judge_ImmutableFiles_CanBeFixedAndUndone()
    {
        var result = Judge(Samples.Facts(1) with { ImmutablePaths = ["/etc/hosts", "/data/my file"] });

        Assert.Equal([new HostFix("chattr -i /etc/hosts '/data/my file'", "chattr +i /etc/hosts '/data/my file'")], result.Commands);
        Assert.Empty(Judge(Samples.Facts(1) with { ReadOnlyMounts = ["/usr"] }).Commands);
    }

    [Theory]
    [InlineData(Samples.OldVersion, Verdict.Ok)]
    [InlineData(Samples.DockerVersion, Verdict.Failed)]
    public void Judge_FolderOfDockerIsADanglingLink_FailsOnlyIfThePackageHasDocker(string version, Verdict expected) =>
        Assert.Equal(expected, Judge(Samples.Facts(1) with { DanglingLinks = ["/var/lib/docker"] }, version).Verdict);

    // Otherwise a deployment would fail there after minutes.
    [Fact]
    public void WrittenPaths_EveryFolderThatAClusterFills_IsInOneOfThem() =>
        Assert.All(HostSnapshot.Trees.Where(t => !t.StartsWith("/run/", StringComparison.Ordinal)), tree =>
            Assert.Contains(HostFactsScript.WrittenPaths, p => $"{tree}/".StartsWith($"{p}/", StringComparison.Ordinal))
        );

    private static Finding Judge(HostFacts facts, string version = Samples.OldVersion) =>
        new FilesCheck().Judge(
            new PreflightSubject(Samples.Host(1), facts, NodeRole.Worker, Samples.Package(version), new ClusterRequest(), [])
        );
}
