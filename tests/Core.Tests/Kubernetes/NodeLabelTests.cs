using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Kubernetes;

public sealed class NodeLabelTests
{
    [Theory]
    [InlineData("disk=ssd", "disk")]
    [InlineData("disk-", "disk")]
    [InlineData("example.org/disk=", "example.org/disk")]
    [InlineData("node-role.kubernetes.io/gpu=", "node-role.kubernetes.io/gpu")]
    [InlineData("gpu=true:NoSchedule", "gpu:NoSchedule")]
    [InlineData("gpu:PreferNoSchedule", "gpu:PreferNoSchedule")]
    [InlineData("gpu:NoExecute-", "gpu:NoExecute")]
    public void Parse_WordOfKubectl_IsWrittenTheSame(string word, string name)
    {
        var label = NodeLabel.Parse(word);

        Assert.Equal((word, name), (label?.ToString(), label?.Name));
    }

    [Fact]
    public void Parse_RemovalWithAValue_IsThatOfTheTaint() => Assert.Equal("gpu:NoSchedule-", $"{NodeLabel.Parse("gpu=true:NoSchedule-")}");

    [Theory]
    [InlineData("")]
    [InlineData("disk")]
    [InlineData("-")]
    [InlineData("=ssd")]
    [InlineData("disk=ssd-")]
    [InlineData("disk=a b")]
    [InlineData("disk=ssd\n")]
    [InlineData("disk=$(reboot)")]
    [InlineData("a/b/c=d")]
    [InlineData("Example.org/disk=ssd")]
    [InlineData("gpu:Never")]
    [InlineData("gpu=a:b:NoSchedule")]
    public void Parse_AnythingElse_IsNoLabel(string word) => Assert.Null(NodeLabel.Parse(word));

    // Whatever is accepted goes unquoted into a shell script.
    [Fact]
    public void Parse_RandomWords_AcceptsNothingThatAShellInterprets()
    {
        const string Letters = "ab9.-_/=:$`'\"\\;&|<>()*?[]{}~#! \t\nNoSchedule";
        var random = new Random(29);
        for (var i = 0; i < 50_000; i++)
        {
            var word = string.Concat(Enumerable.Range(0, random.Next(1, 12)).Select(_ => Letters[random.Next(Letters.Length)]));
            if (NodeLabel.Parse(word) is { } label)
            {
                Assert.Matches("^[A-Za-z0-9._/=:-]+\\z", word);
                Assert.Equal(label, NodeLabel.Parse(label.ToString()));
            }
        }
    }

    [Theory]
    [InlineData("node-role.kubernetes.io/control-plane", "", "control-plane")]
    [InlineData("kubernetes.io/role", "web", "web")]
    [InlineData("kubernetes.io/role", "", null)]
    [InlineData("node-role.kubernetes.io/", "", null)]
    [InlineData("disk", "ssd", null)]
    public void RoleOf_Label_IsThatOfKubectl(string key, string value, string? role) => Assert.Equal(role, NodeLabel.RoleOf(key, value));

    [Theory]
    [InlineData("disk=ssd gpu:NoSchedule", null)]
    [InlineData("disk=ssd disk=hdd", "disk occurs twice")]
    [InlineData("disk", "\"disk\" is neither a label such as disk=ssd nor a taint")]
    [InlineData("kubernetes.io/hostname=other", "Kubernetes itself sets kubernetes.io/hostname")]
    [InlineData("node-role.kubernetes.io/master-", "Kubernetes itself sets")]
    [InlineData("node.kubernetes.io/not-ready:NoExecute", "Kubernetes itself sets")]
    [InlineData("node-role.kubernetes.io/control-plane:NoSchedule-", null)]
    public void WhyInvalid_Text_NamesTheWord(string text, string? why)
    {
        var reason = NodeLabels.WhyInvalid(text);

        Assert.Equal(why is null, reason is null);
        Assert.Contains(why ?? "", (reason ?? "").English, StringComparison.Ordinal);
    }

    [Fact]
    public void WhyInvalid_TooManyWords_SaysHowManyAreAllowed() =>
        Assert.Contains(
            "at most 50",
            NodeLabels.WhyInvalid(string.Join(',', Enumerable.Range(0, 51).Select(i => $"a{i}=b")))?.English,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(null, "disk=ssd, gpu:NoSchedule", "disk=ssd gpu:NoSchedule")]
    [InlineData("disk=ssd zone=a", "disk=hdd", "zone=a disk=hdd")]
    [InlineData("disk=ssd gpu=a:NoSchedule gpu=a:NoExecute", "disk- gpu:NoSchedule-", "gpu=a:NoExecute")]
    [InlineData("disk=ssd", "disk-", null)]
    [InlineData(null, "node-role.kubernetes.io/master:NoSchedule-", "node-role.kubernetes.io/master:NoSchedule-")]
    [InlineData("node-role.kubernetes.io/master:NoSchedule-", "disk=ssd", "node-role.kubernetes.io/master:NoSchedule- disk=ssd")]
    public void Change_Labels_KeepsWhatUsersWant(string? labels, string change, string? expected) =>
        Assert.Equal(expected, NodeLabels.Change(labels, change));

    [Theory]
    [InlineData("disk=ssd\ngpu=true:NoSchedule", "")]
    [InlineData("disk=hdd\ngpu=true:NoSchedule", "disk=hdd")]
    [InlineData("gpu=false:NoSchedule", "gpu=false:NoSchedule disk-")]
    [InlineData("", "disk- gpu:NoSchedule-")]
    [InlineData("disk=ssd\ngpu=true:NoSchedule\nzone", "zone")]
    public void Difference_OfAnEditedText_IsTheChange(string text, string expected) =>
        Assert.Equal(expected, NodeLabels.Difference(["disk=ssd", "gpu=true:NoSchedule"], text));
}
