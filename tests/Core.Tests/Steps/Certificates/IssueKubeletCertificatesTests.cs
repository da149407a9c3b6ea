using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class IssueKubeletCertificatesTests
{
    private const string Another = "its certificate is not the cluster's";
    private const string Starting = "kubelet does not respond at 10.0.0.14:10250 (000)";
    private readonly StepBench _bench = new StepBench("kubelet-certificate", "h4")
        .On("h1", "api-ready", "")
        .On("h1", "authority", TestPki.Result("ca.crt", "ca.key"))
        .On("h4", "current", Current(99, 99));

    [Fact]
    public void RunAsync_ServesASelfSignedCertificate_GetsOneOfTheCluster()
    {
        _bench.On("h4", "served", Another, Starting, "right").Run();

        Assert.Equal(["h4 write"], _bench.Changes);
        var files = FileArchive.Read(Encoding.ASCII.GetBytes(_bench.Inputs["write"]));
        Assert.Equal(["kubelet.crt", "kubelet.key"], files.Names);
        Assert.DoesNotContain(_bench.Store.LogTexts, t => t.Contains("PRIVATE KEY", StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_ServesACertificateOfTheCluster_ChangesNothing()
    {
        _bench.On("h4", "served", "right").Run();

        Assert.Equal(["h4 served", "h4 current"], _bench.Did);
    }

    [Fact]
    public void RunAsync_KubeletIsStarting_KeepsItsValidCertificate()
    {
        _bench.On("h4", "served", [.. Enumerable.Repeat(Starting, 20), "right"]).Run();

        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_KubeletDoesNotRespondForAMinute_GetsANewCertificate()
    {
        _bench.On("h4", "served", [.. Enumerable.Repeat(Starting, 125), "right"]).Run();

        Assert.Equal(["h4 write"], _bench.Changes);
    }

    [Theory]
    [InlineData(1, 99, new[] { "kubelet.crt", "kubelet.key" })]
    [InlineData(99, 1, new[] { "kubelet-client.crt", "kubelet-client.key", "kubelet.crt", "kubelet.key" })]
    public void RunAsync_ValidForOneYearInsteadOf99_IsSignedAgain(int serving, int client, string[] written)
    {
        _bench.On("h4", "served", "right").On("h4", "current", Current(serving, client)).Run();

        Assert.Equal(["h4 write"], _bench.Changes);
        var files = FileArchive.Read(Encoding.ASCII.GetBytes(_bench.Inputs["write"]));
        Assert.Equal(written, files.Names);
        Assert.All(written.Where(n => n.EndsWith(".crt", StringComparison.Ordinal)), n =>
            Assert.Equal(
                ("system:node:h4", "system:nodes"),
                (CertificateProfile.Of(files[n]).CommonName, CertificateProfile.Of(files[n]).Organization)
            )
        );
    }

    [Fact]
    public void RunAsync_RenewalIsRequested_ReplacesValidOnes()
    {
        _bench.With(new IssueKubeletCertificates(), new CertificateRenewal(["kubelet"])).On("h4", "served", "right").Run();

        Assert.Equal(["h4 write"], _bench.Changes);
        Assert.Equal(4, FileArchive.Read(Encoding.ASCII.GetBytes(_bench.Inputs["write"])).Names.Count());
    }

    [Fact]
    public void RunAsync_OthersAreRenewed_KeepsValidOnes()
    {
        _bench.With(new IssueKubeletCertificates(), new CertificateRenewal(["apiserver"])).On("h4", "served", "right").Run();

        Assert.Empty(_bench.Changes);
    }

    [Theory]
    [InlineData("write", false)]
    [InlineData("replace", true)]
    public void RunAsync_PlanOfAnEarlierVersion_ReplacesValidOnesIfItsCommandSaysSo(string key, bool replaces)
    {
        _bench.StoredEarlier(c => c.Key == "write" ? c with { Key = key } : c).On("h4", "served", "right").Run();

        Assert.Equal(replaces ? ["h4 write"] : [], _bench.Changes);
    }

    // Output of the check on a node whose certificates are valid for this many years.
    private static string Current(int serving, int client)
    {
        var ca = FileArchive.Read(TestPki.Result("ca.crt").RawOutput)["ca.crt"];
        return $"file /etc/kubernetes/pki/ca.crt\n{ca}"
            + $"file /var/lib/kubelet/pki/kubelet-client-current.pem\n{Made(client)}\n"
            + $"file /var/lib/kubelet/pki/kubelet.crt\n{Made(serving)}\n";
    }

    private static string Made(int years)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=system:node:h4", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            Samples.Now,
            Validity.End(Samples.Now, years)
        );
        return certificate.ExportCertificatePem();
    }

    [Fact]
    public void RunAsync_NewCertificateIsNotServed_FailsAndNamesTheServedOne()
    {
        var e = _bench.On("h4", "served", Another).RunFails();

        Assert.StartsWith(Another, Assert.Single(e.LastLines), StringComparison.Ordinal);
        Assert.InRange(_bench.Seconds, 120, 122);
    }

    [Fact]
    public void RunAsync_CaCannotBeRead_FailsWithoutAChange()
    {
        var e = _bench
            .On("h4", "served", Another)
            .On("h1", "authority", FakeSessions.Result(2, "", "tar: ca.key: Cannot stat\n"))
            .RunFails();

        Assert.Equal("h1", e.HostName);
        Assert.Empty(_bench.Changes);
    }
}
