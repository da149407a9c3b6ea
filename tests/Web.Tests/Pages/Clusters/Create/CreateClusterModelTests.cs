using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Web.Components.Pages.Clusters.Create;

namespace ClusterPanel.Web.Tests.Pages;

public sealed partial class CreateClusterModelTests
{
    private static readonly FieldError Wrong = new("certificateYears", "Too many years.");
    private readonly CreateClusterModel _model = new();

    [Theory]
    [InlineData("Asia/Shanghai", "Asia/Shanghai")]
    [InlineData("Unknown/Place", "UTC")]
    public void Schedule_Proposed_HasTheReadersZoneIfTheServerKnowsIt(string zone, string expected)
    {
        ReaderZone.Current = TimeZoneInfo.CreateCustomTimeZone(zone, TimeSpan.FromHours(8), null, null);

        Assert.Equal(expected, _model.Schedule?.TimeZone);
    }

    [Fact]
    public void Accept_ErrorOfALaterStep_DoesNotBlockThisOne()
    {
        Assert.True(_model.Accept([Wrong], 0));
        Assert.False(_model.Errors.Any);
    }

    [Fact]
    public void Accept_ErrorOfThisStep_AppearsOnlyAtItsField()
    {
        Assert.False(_model.Accept([Wrong], 2));
        Assert.Equal(("Too many years.", null), (_model.Errors["certificateYears"], _model.Errors.General));
    }

    [Fact]
    public void Accept_AfterTheLastField_ShowsErrorsOfAllFields()
    {
        Assert.False(_model.Accept([Wrong], 3));
        Assert.Equal("Too many years.", _model.Errors.General);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, true)]
    [InlineData(3, false)]
    public void Accept_ErrorThatPreflightReports_BlocksOnlyAfterIt(int step, bool expected) =>
        Assert.Equal(expected, _model.Accept([new FieldError("masters", "h1 has no hostname.") { IsInPreflight = true }], step));

    [Fact]
    public void Fields_OfEachStep_AreThoseWhoseErrorsItShows()
    {
        Assert.Equal(BasicsStep.Fields.Order(), Shown("BasicsStep"));
        Assert.Equal(NodesStep.Fields.Order(), Shown("NodesStep"));
        // A choice between yes and no has no error.
        Assert.Equal(
            NetworkStep.Fields.Except(["allowsCgroupV1", "workloadsOnMasters", "metrics"]).Order(),
            Shown("NetworkStep").Concat(Shown("../Settings/SettingsFields")).Order()
        );
    }

    private static IEnumerable<string> Shown(string step) =>
        ErrorPattern()
            .Matches(
                File.ReadAllText(
                    Path.Combine(SourceTree.Root(), "src", "Web", "Components", "Pages", "Clusters", "Create", $"{step}.razor")
                )
            )
            .Select(m => m.Groups[1].Value)
            .Distinct()
            .Order();

    [GeneratedRegex("""Errors\["([A-Za-z]+)"\]""", RegexOptions.CultureInvariant)]
    private static partial Regex ErrorPattern();
}
