using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the remedy of an add-on whose Service and account are gone, whose Role lacks a rule, and some of whose pods fail.</summary>
public sealed class RestoreAddOnTests : IDisposable
{
    private const string Pods = """
        web-a-1|ReplicaSet/web-a|a|True|||
        web-a-2|ReplicaSet/web-a|a|False|||
        web-a-3|ReplicaSet/web-a|a|False||{}|true
        web-other-b-1|ReplicaSet/web-other-b|b|False|||
        db-0|StatefulSet/db||True||{}|
        db-1|StatefulSet/db||False||{}|

        """;

    private static readonly ClusterSpec Spec = Samples.Spec();
    private static readonly string[] Objects = ["Service web", "ServiceAccount web", "Role reader", "Deployment web", "StatefulSet db"];

    private readonly Sandbox _box = new();

    public RestoreAddOnTests()
    {
        var manifest = string.Join("---\n", Objects.Select(o => o.Split(' ')).Select(o => Document(o[0], o[1])));
        _box.Folder.Write("var/lib/clusterpanel/package/p/kube/addons/shop.yaml", manifest);
        _box.Folder.Write("var/lib/clusterpanel/package/p/kube/addons/metrics-server.yaml", manifest);
        _box.Folder.Write("changes", "");
        _box.Folder.Program(
            "kubectl",
            $$"""
            object=
            case "$*" in *'-f -'*) object=$(awk '/^kind:/ { kind = $2 } /^  name:/ { print kind "/" $2 }') ;; esac
            case "$*" in
              *'get -f -'*) case $object in Service*) ;; *) echo "$object" ;; esac ;;
              *--local*) printf 'shop/%s' "${object#*/}" ;;
              *--dry-run*) echo 'missing rules added:' >&2 ;;
              *'get pods'*) cat {{_box.Folder.Write("pods", Pods)}} ;;
              *'rollout status'*) ;;
              *) echo "$* $object" | grep -oE '(apply|reconcile|restart|delete pod) .*' | sed 's/ -[^ ]*//g' | xargs >> changes ;;
            esac
            """
        );
    }

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Plan_ObjectsAndPermissionsAreMissing_NamesEach()
    {
        var sentences = LackingObject.Announce(await FindAsync("shop")).Select(m => m.English);

        Assert.Equal(
            [
                "The repair creates these objects of the add-on shop: Service shop/web, ServiceAccount shop/web.",
                "The repair adds the missing rules and subjects of the add-on shop to these objects: Role shop/reader.",
            ],
            sentences
        );
        Assert.Equal("", _box.Folder.Read("changes"));
    }

    [Fact]
    public async Task Remedy_PlanNamesAll_BringsThemBackAndRestartsNothing() =>
        Assert.Equal(
            ["apply Service/web", "apply ServiceAccount/web", "reconcile Role/reader"],
            (await RemedyAsync("shop\nno\n", await FindAsync("shop"))).Changes
        );

    [Fact]
    public async Task Remedy_PlanNamesOnlyOneObject_LeavesTheOthers()
    {
        var (changes, output) = await RemedyAsync("shop\nno\n", [new("shop", false, "Service shop/web")]);

        Assert.Equal(["apply Service/web"], changes);
        Assert.Contains("does not name Role shop/reader", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Remedy_SomePodsFail_ReplacesOnlyThoseWithoutData()
    {
        var (changes, output) = await RemedyAsync("shop\nyes\n", []);

        Assert.Equal(["delete pod web-a-2", "delete pod web-a-3"], changes);
        Assert.Contains("Pod shop/db-1 is not Ready, but it stays", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Remedy_AccountOfAnAddOnOfThePanelIsNew_RestartsItsWorkloads() =>
        Assert.Contains("restart Deployment/web", (await RemedyAsync("metrics-server\nno\n", await FindAsync("metrics-server"))).Changes);

    private static string Document(string kind, string name) =>
        $"apiVersion: {(kind is "Deployment" or "StatefulSet" ? "apps/v1" : "v1")}\nkind: {kind}\nmetadata:\n  name: {name}\n  namespace: shop\n";

    private async Task<IReadOnlyList<LackingObject>> FindAsync(string addOn) =>
        LackingObject.Parse((await _box.RunAsync(LackingObject.Script(Spec, [addOn]))).Output);

    private async Task<(string[] Changes, string Output)> RemedyAsync(string input, IReadOnlyList<LackingObject> named)
    {
        var script = new AddOnsPart { Lacking = named }
            .PlanRemedy(Spec, Spec.Members[0])[0]
            .Script;

        var result = await _box.RunAsync("set -eu\n" + script, input);

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        return (_box.Folder.Read("changes").Split('\n', StringSplitOptions.RemoveEmptyEntries), result.Output);
    }
}
