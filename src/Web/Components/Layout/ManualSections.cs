using ClusterPanel.Web.Endpoints;
using ClusterPanel.Web.Languages;

namespace ClusterPanel.Web.Components.Layout;

/// <summary>Where the manual explains each page.</summary>
internal static class ManualSections
{
    /// <summary>The address for the last word of a page's path that has a section.</summary>
    public static string Of(string path) =>
        Manual.Root + (path.Split('/').Select(Section).LastOrDefault(s => s is not null) ?? "README.md");

    private static string? Section(string word) =>
        word switch
        {
            "new" or "hosts" or "credentials" => Language.IsChinese ? "first-cluster.zh-CN.md" : "first-cluster.md",
            "add-ons" or "adopt" or "backups" or "certificates" or "diagnosis" or "etcd" or "notifications" or "packages" => $"{word}.md",
            "add" or "remove" or "maintain" => $"daily-work.md#{word}-nodes",
            "repair" or "replace" => $"daily-work.md#{word}-a-node",
            "floating-ip" or "images" => $"{word}.md",
            "access" => "kubeconfigs.md",
            "firewalls" => "firewall.md",
            "gateway-ip" => "gateway.md",
            "clusters" => "daily-work.md",
            "nodes" => "daily-work.md#find-and-select-nodes",
            "labels" => "daily-work.md#change-labels-and-taints",
            "clean" => "daily-work.md#when-a-host-dies",
            "reset" => "daily-work.md#reset-a-cluster",
            "deployments" => "daily-work.md#control-a-deployment",
            "settings" => "cluster-settings.md",
            "upgrade" => "upgrades.md",
            "parts" => "updates.md",
            "pod-network" => "updates.md#the-pod-network",
            "history" => "health.md#history",
            "restore" => "backups.md#restore",
            "recover" => "etcd.md#recover-from-a-lost-quorum",
            "apply" or "applies" => "cluster-file.md",
            "build" => "build-packages.md",
            "sources" => "build-packages.md#sources",
            "accounts" => "sign-in.md",
            "audit" => "api.md#read-the-audit-log",
            "tokens" or "reference" => "api.md",
            _ => null,
        };
}
