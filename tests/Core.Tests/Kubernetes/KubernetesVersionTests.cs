using System.Text.Json;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Kubernetes;

public sealed class KubernetesVersionTests
{
    [Theory]
    [InlineData("v1.20.2", "v1.20.2")]
    [InlineData("1.31.0", "v1.31.0")]
    [InlineData("v1.29.0-rc.1", "v1.29.0-rc.1")]
    [InlineData("v1.38.0-alpha.1.22+8a3d5c1", "v1.38.0-alpha.1.22")]
    [InlineData("v1.28.3+k3s1", "v1.28.3")]
    [InlineData("v1.28.3-rke2r1", "v1.28.3")]
    public void Parse_Version_IsReadAndWritten(string text, string expected) =>
        Assert.Equal(expected, KubernetesVersion.Parse(text).ToString());

    [Theory]
    [InlineData("")]
    [InlineData("v1.20")]
    [InlineData("1.20.x")]
    [InlineData("version 1.20.2")]
    [InlineData("v1.20.2; reboot")]
    [InlineData("v1.20.2\n")]
    [InlineData("v1.99999.2")]
    public void Parse_SomethingElse_IsAnError(string text)
    {
        Assert.False(KubernetesVersion.TryParse(text, out _));
        Assert.ThrowsAny<FormatException>(() => KubernetesVersion.Parse(text));
    }

    [Fact]
    public void TryParse_Null_IsFalse() => Assert.False(KubernetesVersion.TryParse(null, out _));

    [Theory]
    [InlineData("v1.22.0", 1, 22, true)]
    [InlineData("v1.21.9", 1, 22, false)]
    [InlineData("v1.100.0", 1, 31, true)]
    [InlineData("v2.0.0", 1, 31, true)]
    [InlineData("v0.99.0", 1, 1, false)]
    public void IsAtLeast_EachVersion_IsCompared(string version, int major, int minor, bool expected) =>
        Assert.Equal(expected, KubernetesVersion.Parse(version).IsAtLeast(major, minor));

    [Fact]
    public void Order_OfVersions_HasPreReleasesBeforeTheirRelease()
    {
        string[] ordered =
        [
            "v1.9.11",
            "v1.37.2",
            "v1.37.10",
            "v1.38.0-alpha.2",
            "v1.38.0-alpha.10",
            "v1.38.0-beta.0",
            "v1.38.0-rc.0",
            "v1.38.0-rc.0.12",
            "v1.38.0-rc.1",
            "v1.38.0",
            "v2.0.0",
        ];
        var versions = ordered.Select(KubernetesVersion.Parse).ToList();

        Assert.Equal(ordered, versions.AsEnumerable().Reverse().Order().Select(v => v.ToString()));
        Assert.All(versions.Zip(versions.Skip(1)), pair => Assert.True(pair.First < pair.Second && pair.Second > pair.First));
        Assert.All(versions, v => Assert.True(v <= KubernetesVersion.Parse(v.ToString()) && v >= KubernetesVersion.Parse(v.ToString())));
    }

    [Fact]
    public void Parse_RandomText_IsRefusedOrReadAsItWasWritten()
    {
        const string Characters = "v1.0239-+alphbetrc \n";
        var random = new Random(28);
        var read = 0;
        for (var run = 0; run < 100_000; run++)
        {
            var text =
                "v1.3" + new string([.. Enumerable.Range(0, random.Next(12)).Select(_ => Characters[random.Next(Characters.Length)])]);
            if (KubernetesVersion.TryParse(text, out var version))
            {
                read++;
                Assert.Equal(version, KubernetesVersion.Parse(version.ToString()));
                Assert.Equal(0, version.CompareTo(KubernetesVersion.Parse(version.ToString())));
                Assert.DoesNotContain('\n', version.ToString());
            }
        }

        Assert.True(read > 100);
    }

    [Theory]
    [InlineData("v1.20.2")]
    [InlineData("v1.38.0-rc.1")]
    public void Json_Version_IsItsText(string text)
    {
        Assert.Equal($"\"{text}\"", JsonSerializer.Serialize(KubernetesVersion.Parse(text)));
        Assert.Equal(KubernetesVersion.Parse(text), JsonSerializer.Deserialize<KubernetesVersion>($"\"{text}\""));
    }
}
