using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class EncryptionKeysTests
{
    [Theory]
    [InlineData("-", "- a1", null)]
    [InlineData("- a1", "a1 -", null)]
    [InlineData("a1 -", "- a1", null)]
    [InlineData("a1", "a1 b2", null)]
    [InlineData("a1 -|-", "a1 -", null)]
    [InlineData("-", "a1 -", "KeyUsedTooEarly")]
    [InlineData("a1 b2|a1", "b2 a1", "KeyUsedTooEarly")]
    [InlineData("b2 a1", "b2", "KeyWouldBeLost")]
    [InlineData("a1|a1 b2", "a1", "KeyWouldBeLost")]
    [InlineData("a1", "a2", "KeyWouldBeLost")]
    [InlineData("a1 -", "a1", "KeyWouldBeLost")]
    public void WhyNotAfter_OtherKeys_AllowsOnlyWhatEveryServerReads(string masters, string wanted, string? reason) =>
        Assert.Equal(reason, Keys(wanted).WhyNotAfter("h1", [.. masters.Split('|').Select(k => Keys(k))])?.Key?.Split('.')[^1]);

    [Theory]
    [InlineData("secrets, configmaps", "secrets", false)]
    [InlineData("secrets", "'*.'", true)]
    [InlineData("deployments.apps", "'*.'", false)]
    [InlineData("deployments.apps", "'*.apps'", true)]
    [InlineData("'*.apps'", "'*.*'", true)]
    [InlineData("'*.*'", "secrets", false)]
    public void WhyNotAfter_OtherResources_NeedsTheKeyForEach(string running, string wanted, bool allowed) =>
        Assert.Equal(allowed, Keys("- a1", wanted).WhyNotAfter("h1", [Keys("- a1", running)]) is null);

    [Theory]
    [InlineData("name: vault, endpoint: other", true)]
    [InlineData("name: other", false)]
    [InlineData("name: vault, apiVersion: v2", false)]
    public void WhyNotAfter_OtherPlugin_NeedsItsNameAndVersion(string wanted, bool allowed)
    {
        Assert.Equal(allowed, Plugin(wanted).WhyNotAfter("h1", [Plugin("name: vault")]) is null);

        static EncryptionKeys Plugin(string fields) =>
            EncryptionKeys.Read("resources: [{resources: [secrets], providers: [{kms: {" + fields + "}}]}]")!;
    }

    private static EncryptionKeys Keys(string keys, string resources = "secrets") =>
        EncryptionKeys.Read(FileSamples.Keys(keys, resources))!;
}
