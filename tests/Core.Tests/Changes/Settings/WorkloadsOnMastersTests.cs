using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class WorkloadsOnMastersTests
{
    private const string Old = "node-role.kubernetes.io/master:NoSchedule";
    private const string New = "node-role.kubernetes.io/control-plane:NoSchedule";
    private const string Label = "node.kubernetes.io/exclude-from-external-load-balancers";

    private readonly ClusterChangeBench _bench = new();

    [Theory]
    [InlineData("v1.17.5", true, null, $"{Old}- {New}-")]
    [InlineData("v1.34.1", true, "gpu:NoSchedule", $"{Old}- {New}- {Label}-")]
    [InlineData("v1.34.1", true, $"{Label}=true", $"{Old}- {New}-")]
    [InlineData("v1.34.1", true, Old, "")]
    [InlineData("v1.17.5", false, null, Old)]
    [InlineData("v1.23.1", false, null, $"{Old} {Label}=")]
    [InlineData("v1.24.1", false, null, $"{Old} {New} {Label}=")]
    [InlineData("v1.25.1", false, null, $"{New} {Label}=")]
    [InlineData("v1.34.1", false, $"{New}-", "")]
    public void Switch_ByVersion_ChangesOnlyWhatKubeadmSets(string version, bool isOn, string? own, string expected)
    {
        var spec = Samples.Spec(version) with { WorkloadsOnMasters = isOn };

        Assert.Equal(expected, string.Join(' ', MasterWorkloads.Switch(spec, spec.Members[0] with { Labels = own })));
    }

    [Fact]
    public async Task Plans_InWhichMastersRegister_RemoveTheirTaint()
    {
        var spec = _bench.Cluster.Spec = _bench.Cluster.Spec with { WorkloadsOnMasters = true };
        var input = new PlanInput(Samples.ClusterId, spec, Samples.Package());

        Plan[] plans =
        [
            CreateClusterPlan.Build(input),
            RepairNodesPlan.Build(input, spec.Members),
            RebuildNodePlan.Build(input, spec.Members[2], "zone=a", null),
            await _bench.PlanAsync(new AddNodes(Samples.ClusterId, [Samples.HostId(6)], [Samples.HostId(7)])),
            await _bench.PlanAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(6), false, new DrainOptions())),
        ];

        Assert.Equal(["h1 h2 h3", "h1 h2 h3", "h3", "h6", "h6"], plans.Select(p => HostsThatRun(p, $"set -- {Old} {New}")));
        Assert.All(plans, p => Assert.True(p.Spec.WorkloadsOnMasters));
    }

    [Theory]
    [InlineData(true, Old, "still keep pods off master h1")]
    [InlineData(false, $"{Old}-", "can still start on master h1")]
    public async Task Change_OneMasterHasItsOwnChoice_NamesItAndSwitchesTheOthers(bool isOn, string own, string warning)
    {
        var spec = _bench.Cluster.Spec;
        _bench.Cluster.Spec = spec with
        {
            WorkloadsOnMasters = !isOn,
            Members = [spec.Members[0] with { Labels = own }, .. spec.Members.Skip(1)],
        };

        var plan = await _bench.PlanAsync(new ChangeSettings(Samples.ClusterId, new() { WorkloadsOnMasters = isOn }));

        Assert.Equal((isOn, "h2 h3"), (plan.Spec.WorkloadsOnMasters, HostsThatRun(plan, isOn ? "set --" : "taint --overwrite")));
        Assert.Contains(warning, plan.Warning!.English, StringComparison.Ordinal);
        Assert.Null(plan.Restarts);
    }

    [Fact]
    public async Task Change_OfAnotherSetting_LeavesTaintsAlone()
    {
        var plan = await _bench.PlanAsync(new ChangeSettings(Samples.ClusterId, new() { WithoutCoreDns = true }));

        Assert.DoesNotContain(plan.Stages, s => s.Step == "node-labels");
    }

    [Fact]
    public void Warnings_SwitchedOffWithoutWorkers_SayThatNoPodStarts() =>
        Assert.Equal(
            [
                MasterWorkloadMessages.MastersTakeNoPods,
                MasterWorkloadMessages.MastersGetNoTraffic(Label),
                MasterWorkloadMessages.NoNodeForPods,
            ],
            MasterWorkloadStages.Warnings(new() { WorkloadsOnMasters = true }, Samples.Spec("v1.34.1", workers: 0))
        );

    private static string HostsThatRun(Plan plan, string text) =>
        string.Join(
            ' ',
            plan.Stages.SelectMany(s => s.Hosts)
                .Where(h => h.Commands.Any(c => c.Key == "set-labels" && c.Script.Contains(text, StringComparison.Ordinal)))
                .Select(h => h.Member.HostName)
        );
}
