namespace ClusterPanel.Web.Tests.Inputs;

internal static class BadDiagnosis
{
    public static IEnumerable<BadInput> Rows() =>
        [
            Get("nodes/h9/usage").Bad("usage: an unknown node", "name"),
            Get("nodes/h9/what-if").Bad("what if: an unknown node", "name"),
            Get("nodes/left1/pods").Bad("pods: a node that has left", "name"),
            Get("nodes/worker1%3btrue/conditions").Bad("conditions: a semicolon", "name"),
            Get("nodes/worker1/logs/sshd").Bad("node's log: another unit", "log"),
            Get("nodes/worker1/logs/etcd").Bad("node's log: that of a master", "log"),
            Get("pods/default/shop/log").Bad("pod's log: a workload", "namespace"),
            Get("pods/kube-system/--help/log").Bad("pod's log: an option", "name"),
            Get("pods/kube-system/a,b=c/log").Bad("pod's log: a selector", "name"),
            Get($"pods/kube-system/{new string('a', 254)}/log").Bad("pod's log: a long name", "name"),
            ApiRequest.Get($"/clusters/{Guid.Empty}/warnings").Refused("warnings: of no cluster", 404),
        ];

    private static ApiRequest Get(string path) => ApiRequest.Get("/clusters/{prod}/" + path);
}
