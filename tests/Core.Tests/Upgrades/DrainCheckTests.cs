using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Upgrades;

public sealed class DrainCheckTests
{
    private const string Evict = "evict shop/db-0|shop/db|map[app:db]|";
    private const string Violates = Evict + "Cannot evict pod as it would violate the pod's disruption budget.\n";
    private const string Strict = "selects shop/all|2|2|2|map[]\nselects other/all|2|2|2|map[]\n";

    [Theory]
    [InlineData(Violates + Strict, "budget:shop/all", "shop/all .* shop/db-0")]
    [InlineData(Violates + "selects shop/busy|2|2|3|map[]\n", null, "shop/busy")]
    [InlineData(
        Evict + "more than one PodDisruptionBudget\nselects shop/b|2|1|2|{}\n" + Strict,
        "budgets:shop/db",
        "db-0.*shop/all, shop/b$"
    )]
    [InlineData(Evict + "a webhook | denies\n" + Strict, "eviction:shop/db", "shop/db-0.*denies")]
    [InlineData("create_again shop/db-0|shop/db||no such account\n", "new-pod:shop/db", "shop/db-0.*no such account")]
    [InlineData("budget shop/all 0 2 2\nbudget shop/free 1 1 2\nbudget shop/none 0 1 0\n", "budget:shop/all", "shop/all")]
    [InlineData("held shop/db-0 a/b c\n", null, "shop/db-0.*a/b, c")]
    [InlineData("unasked shop/a\nunasked shop/a\nunasked shop/b\n", null, "2")]
    public void Of_Obstacle_IsNamedAndBlocksIfItLasts(string output, string? risk, string item)
    {
        var found = DrainCheck.Of(output);

        Assert.Equal((risk is not null, risk), (found.Blocks, found.Risks.SingleOrDefault()?.Name));
        Assert.Matches(item, Assert.Single(found.Items).English);
    }

    [Fact]
    public void Of_BudgetThatRefusesNoEviction_Passes() => Assert.Null(DrainCheck.Of(Strict).Fix);

    [Fact]
    public void Accepting_Risks_UnblocksOnlyWithAllOfThem()
    {
        var found = DrainCheck.Of(Violates + Strict + "alone shop/shell\n");

        Assert.True(found.Accepting(["budget:shop/all"]).Blocks);
        Assert.False(found.Accepting(["budget:shop/all", "pod:shop/shell"]).Blocks);
    }

    [Fact]
    public void Accepting_FailureWithoutRisks_StillBlocks() =>
        Assert.True(UpgradeChecks.EtcdMembers.Found("1 of 3").Fails("Repair them.").Accepting(["etcd-members"]).Blocks);

    [Theory]
    [InlineData("", false)]
    [InlineData("""{"matchLabels":{"a.io/app":"db","empty":""}}""", true)]
    [InlineData("""{"matchLabels":{"a.io/app":"d"}}""", false)]
    [InlineData("""{"matchExpressions":[{"key":"a.io/app","operator":"In","values":["web","db"]}]}""", true)]
    [InlineData("""{"matchExpressions":[{"key":"empty","operator":"Exists"},{"key":"b","operator":"Exists"}]}""", false)]
    [InlineData("map[matchExpressions:[map[key:a.io/app operator:NotIn values:[web db]]]]", false)]
    [InlineData("map[matchExpressions:[map[key:b operator:DoesNotExist]] matchLabels:map[a.io/app:db]]", true)]
    public void Selector_EachFormatAndOperator_AgreesWithKubernetes(string selector, bool selects) =>
        Assert.Equal(selects, PodLabels.Selector(selector)(PodLabels.Of("""{"a.io/app":"db","empty":""}""")));
}
