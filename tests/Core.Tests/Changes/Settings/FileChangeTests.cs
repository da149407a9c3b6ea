using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Kubeadm;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class FileChangeTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task Plan_FlagsNameUnseenAndMissingFiles_NamesBoth()
    {
        const string Missing = "/etc/kubernetes/pki/a";
        var others = _bench.Sessions.Respond;
        _bench.Sessions.Respond = (host, command, stop) =>
            host.Name == "h2" && command.Summary == PreflightMessages.FindMountedPaths
                ? Task.FromResult(FakeSessions.Ok(Missing))
                : others(host, command, stop);
        var settings = FileSamples.With("apiServer: {extraArgs: {oidc-ca-file: /srv/a, token-auth-file: " + Missing + "}}");

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => PlanAsync(settings));

        Assert.Equal(
            [FileMessages.PathUnseen("kube-apiserver", "oidc-ca-file", "/srv/a"), FileMessages.PathMissing("h2", Missing)],
            e.Errors.Select(f => f.Message)
        );
    }

    [Fact]
    public async Task Plan_FileWithoutContent_IsRefused()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => PlanAsync(new() { Files = [new("/srv/a", new("abc"))] }));

        Assert.Equal("files", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task Plan_FileIsGivenAgain_RestartsOnlyForOtherContent()
    {
        _bench.Cluster.Spec = (await PlanAsync(new() { Files = [FileSamples.Given("/srv/a", "1")] })).Spec;

        Assert.Null((await PlanAsync(new() { Files = [FileSamples.Given("/srv/a", "1")] })).Restarts);
        Assert.NotNull((await PlanAsync(new() { Files = [FileSamples.Given("/srv/a", "2")] })).Restarts);
    }

    [Fact]
    public void Plans_ThatStartMasters_WriteFilesFirst()
    {
        var spec = Samples.Spec(masters: 1) with { AuditLog = new() };
        var input = new PlanInput(Samples.ClusterId, spec, Samples.Package());
        (Plan Plan, IStep Start)[] plans =
        [
            (CreateClusterPlan.Build(input), new RunKubeadmInit()),
            (AddNodesPlan.Build(input, []), new JoinControlPlane()),
            (RepairNodesPlan.Build(input, spec.Members), new RegisterNode()),
            (RecoverEtcdPlan.Build(input, []), new RestoreEtcd()),
            (
                UpgradeClusterPlan.Build(input.ClusterId, spec, [input.Package], [.. spec.ControlPlane], [], new(1, 1), new()),
                new UpgradeControlPlane()
            ),
        ];

        foreach (var (plan, start) in plans)
        {
            var files = Assert.Single(plan.Stages.TakeWhile(s => s.Step != start.Key), s =>
                s.Step is "master-files" or "repair-part-master-files"
            );
            Assert.Equal(spec.ControlPlane, files.Hosts.Select(h => h.Member));
        }
    }

    private Task<Plan> PlanAsync(ClusterSettings settings) => _bench.PlanAsync(new ChangeSettings(Samples.ClusterId, settings));
}
