using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

internal static class FixMessages
{
    private static readonly MessageCatalog Texts = new(nameof(FixMessages));

    public static Message RemovalOffered => Texts.Get();
    public static Message RemovalOfferedToAdministrators => Texts.Get();
    public static Message RemovesKubernetes => Texts.Get();
    public static Message KeepsVolumes => Texts.Get();
    public static Message RestoresHost => Texts.Get();
    public static Message DeletesInterfaces => Texts.Get();
    public static Message SetsNameserver => Texts.Get();
    public static Message NameserverInvalid => Texts.Get();

    public static Message NameNotConfirmed(Host host) => Texts.Get([host.Name]);

    public static Message HostIsMember(Host host, string cluster) => Texts.Get([host.Name, cluster]);

    public static Message OtherOwner(Host host) => Texts.Get([host.Name]);

    public static Message ControlPlaneRuns(Host host, string process) => Texts.Get([host.Name, process]);

    public static Message NodeRuns(Host host, string process) => Texts.Get([host.Name, process]);

    public static Message StillMounted(Host host, string path) => Texts.Get([host.Name, path]);

    public static Message StillLoops(Host host, string file) => Texts.Get([host.Name, file]);
}
