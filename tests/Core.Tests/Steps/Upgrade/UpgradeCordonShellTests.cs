using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The scripts that cordon and uncordon a node for its upgrade, in a real shell.</summary>
public sealed class UpgradeCordonShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    // A pod that is deleted no longer counts, although it is still Ready. Its replacement needs one more question.
    [Fact]
    public async Task Cordon_NodeWithBothDnsPods_DeletesTheSecondAfterTheFirstIsReplaced()
    {
        CordonedNodeAndTwoDnsPods(
            """
            *renewTime*) ;;
            *spec.nodeName}*) if rm starting 2>/dev/null; then printf '2026-01-01T00:00:00Zon h1\non h2\non \n'; echo pending >> calls
              else printf 'on h2\non h3\n'; echo placed >> calls; fi ;;
            *"-o name") printf 'pod/a\npod/b\n' ;;
            *" delete "*) echo "$*" | sed 's/.* delete //; s/ --ignore.*//' >> calls; touch starting ;;
            *) if rm starting 2>/dev/null; then printf '2026-01-01T00:00:00Z|a|True|\n|b|True|\n|c|False|\n'; echo starting >> calls
               else printf '|b|True|\n|c|True|\n'; echo serving >> calls; fi ;;
            """
        );

        var result = await _box.RunPlannedAsync("upgrade-node", "h1", "cordon");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("serving\npod/a --wait=false\nstarting\nserving\npod/b --wait=false\npending\nplaced\n", _box.Folder.Read("calls"));
    }

    // Until then, the Service would send queries to a pod that has ended.
    [Fact]
    public async Task Cordon_NoControllerManagerLeads_DeletesTheDnsPodAfterTheElection()
    {
        CordonedNodeAndTwoDnsPods(
            """
            *renewTime*) if [ -s calls ]; then age=0; else age=12; fi
              echo "renewed $age s ago" >> calls; date -u -d "$age seconds ago" +%FT%T.%6NZ ;;
            *"-o name") echo pod/a ;;
            *spec.nodeName}*) printf 'on h2\non h3\n' ;;
            *" delete "*) echo deleted >> calls ;;
            *) printf '|b|True|\n|c|True|\n' ;;
            """
        );

        var result = await _box.RunPlannedAsync("upgrade-node", "h1", "cordon");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("renewed 12 s ago\nrenewed 0 s ago\ndeleted\n", _box.Folder.Read("calls"));
    }

    [Fact]
    public async Task Cordon_OnlyServingDnsPod_IsNotDeleted()
    {
        CordonedNodeAndTwoDnsPods(
            """
            *"-o name") echo pod/a ;;
            *" delete "*) echo deleted >> calls ;;
            *) printf '|a|True|\n|b|False|\n' ;;
            """
        );
        _box.Folder.Program("date", "echo >> minutes\necho $(($(wc -l < minutes) * 60))\n");

        var result = await _box.RunPlannedAsync("upgrade-node", "h1", "cordon");

        Assert.Equal((0, "", ""), (result.ExitCode, result.Error, _box.Folder.Read("calls")));
    }

    [Theory]
    [InlineData("|other|True|", 0, "evicted\n")]
    [InlineData("|other|False|", 1, "")]
    [InlineData("2026-01-01T00:00:00Z|other|True|", 1, "pod-template-hash-\n")]
    [InlineData("|other||Unschedulable", NodeDrain.DnsHasNoPlace, "pod-template-hash=5d7\n")]
    public async Task Drain_DnsPod_LeavesOnlyWhileAnotherServes(string other, int exitCode, string calls)
    {
        CordonedNodeAndTwoDnsPods(
            $"""
            *"/eviction -f -") cat > /dev/null; echo evicted >> calls ;;
            *" label "*) echo "$*" | sed 's/.* //' >> calls ;;
            *) printf '|coredns-5d7-a|True|\n{other}\n' ;;
            """
        );

        var result = await _box.RunPlannedAsync("upgrade-node", "h1", "drain", "kube-system/coredns-5d7-a 1 dns\n");

        Assert.Equal((exitCode, "", calls), (result.ExitCode, result.Error, _box.Folder.Read("calls")));
    }

    // Somebody else's cordon stays.
    [Theory]
    [InlineData("", "annotate --overwrite node h4 clusterpanel-cordoned=true\ncordon h4\n")]
    [InlineData("true", "")]
    public async Task Cordon_NodeOfSomebody_IsNotMarked(string unschedulable, string calls)
    {
        _box.Folder.Write("calls", "");
        _box.Folder.Program(
            "kubectl",
            $$"""
            case "$*" in
              *unschedulable*) printf '{{unschedulable}}' ;;
              *"get pods"*) ;;
              *) echo "$*" | sed 's/.*=20s //' >> {{_box.Folder.Path}}/calls ;;
            esac

            """
        );
        var script = new UpgradeNode()
            .Commands(Samples.Input(), Samples.Member(4, NodeRole.Worker), new DrainOptions())
            .Single(c => c.Key == "cordon")
            .Script;

        var result = await _box.RunAsync(Samples.Fence.Guard(script));

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(calls, _box.Folder.Read("calls"));
    }

    // The panel repeats a command that fails. A success would uncordon somebody else's node later, or leave the panel's own cordoned.
    [Theory]
    [InlineData("cordon")]
    [InlineData("uncordon")]
    public async Task CordonAndUncordon_ApiServerDoesNotRespond_FailAndChangeNothing(string key)
    {
        _box.Folder.Write("calls", "");
        _box.Folder.Program(
            "kubectl",
            $"""
            case "$*" in
              *" get node "*) exit 1 ;;
              *) echo "$*" >> {_box.Folder.Path}/calls ;;
            esac

            """
        );

        var result = await _box.RunPlannedAsync("upgrade-node", "h1", key);

        Assert.Equal((1, ""), (result.ExitCode, _box.Folder.Read("calls")));
    }

    // The answers are further branches of a case over kubectl's arguments.
    private void CordonedNodeAndTwoDnsPods(string answers)
    {
        _box.Folder.Write("calls", "");
        _box.Folder.Program("sleep", "exit 0\n");
        _box.Folder.Program(
            "kubectl",
            $"""
            cd {_box.Folder.Path}
            case "$*" in
              *unschedulable*) printf true ;;
              *replicas*) printf 2 ;;
              {answers}
            esac

            """
        );
    }
}
