using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Runtime;

/// <summary>
/// Scripts that pin images in containerd. On a full disk, kubelet deletes the other unused ones, and a host without a registry cannot get
/// them again. Versions of either that know no pins ignore the label.
/// </summary>
internal static class ImagePins
{
    private static readonly string Functions = ShellScript.Text("pin-functions");

    /// <summary>Unpins the images whose names it reads.</summary>
    public static string Unpin { get; } = $"{Functions}\nset_pins ''";

    /// <summary>Unpins all images that the panel has pinned.</summary>
    public static string UnpinAll { get; } = $"{Functions}\nour_pins | set_pins '' || :";

    public static bool ExistIn(ClusterSpec spec) => ContainerRuntimes.Of(spec) is Containerd;

    /// <summary>Prints the first image of a package that is not pinned, and ends the script then.</summary>
    public static string Check(PackageManifest package) =>
        $"{Unpinned(package)} | sed 's/$/ {RuntimeMessages.NotPinned.English}/' | grep -m 1 . && exit 0";

    public static string Pin(PackageManifest package) => $"{Unpinned(package)} | set_pins pinned";

    /// <summary>Prints the images that the panel has pinned, except for the pause image that containerd uses.</summary>
    public static string List { get; } =
        $$"""
            {{ShellScript.Text("environment")}}
            {{ShellScript.Text("sandbox-image-function")}}
            {{Functions}}
            names=$(our_pins) || exit
            echo "$names" | grep -vxF "$(sandbox)" || :
            """;

    private static string Unpinned(PackageManifest package) =>
        $"""
            {Functions}
            printf '%s\n' {string.Join(' ', package.Images.Select(i => ShellText.Quote(ImageName.Full(i))))} | grep -vxF "$(pinned)"
            """;
}
