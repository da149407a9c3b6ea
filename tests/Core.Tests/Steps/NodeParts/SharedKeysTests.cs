using System.Security.Cryptography;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Pki;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>h3 lacks a file, and h1 is the only other master that responds.</summary>
public sealed class SharedKeysTests
{
    private const string Folder = "/etc/kubernetes/pki/";

    private static readonly CommandResult Missing = FakeSessions.Result(1, "", "No such file");
    private static readonly FileArchive Pki = AuthorityExtensionTests.Authorities(Samples.Now.AddYears(2));

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(false, true, false)]
    [InlineData(true, true, false)]
    public void Repair_ClustersCaIsMissing_TakesOnlyTheStoredOne(bool offersStored, bool offersOther, bool isTaken)
    {
        var stored = TestPki.Admin;
        var bench = Lacking("ca.crt", (offersStored ? stored.Authority : "") + (offersOther ? Pki["etcd/ca.crt"] : ""))
            .On("h3", "read-file", Missing);
        bench.Clusters.Kubeconfigs[Samples.ClusterId] = stored;

        AssertTaken(isTaken, bench);
    }

    [Theory]
    [InlineData("etcd/ca.key", true)]
    [InlineData("ca.key", false)]
    [InlineData(null, false)]
    public void Repair_EtcdsCaIsMissing_TakesOnlyOneThatFitsTheMastersOwnKey(string? ownKey, bool isTaken) =>
        AssertTaken(
            isTaken,
            Lacking("etcd/ca.crt", Pki["etcd/ca.crt"]).On("h3", "read-file", ownKey is null ? Missing : FakeSessions.Ok(Pki[ownKey]))
        );

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void Repair_KeyOfServiceAccountsIsMissing_TakesOnlyOneThatFitsTheOtherHalf(bool isPrivate, bool fits)
    {
        using var own = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var offered = fits ? own : other;
        var bench = isPrivate
            ? Lacking("sa.key", offered.ExportECPrivateKeyPem()).On("h3", "read-file", own.ExportSubjectPublicKeyInfoPem())
            : Lacking("sa.pub", offered.ExportSubjectPublicKeyInfoPem()).On("h3", "read-file", own.ExportECPrivateKeyPem());

        AssertTaken(fits, bench);
    }

    private static StepBench Lacking(string file, string offered) =>
        new StepBench("repair-part-master-files", "h3")
            .On("h3", "test-master-files", $"part master-files h3 missing {Folder}{file}")
            .On("h1", "read-file", offered)
            .On("h2", "read-file", Missing);

    private static void AssertTaken(bool isTaken, StepBench bench)
    {
        var failure = Record.Exception(bench.Run);

        Assert.Equal(!isTaken, failure is CommandFailedException { Kind: FailureKind.Configuration });
        Assert.Equal(isTaken ? ["h3 remedy"] : [], bench.Changes);
    }
}
