namespace ClusterPanel.Core.Runtime;

internal static class RegistryMessages
{
    private static readonly MessageCatalog Texts = new(nameof(RegistryMessages));

    public static Message TooMany(int registries, int mirrors) => Texts.Get([registries, mirrors]);

    public static Message HostInvalid(string host) => Texts.Get([InputText.Shown(host)]);

    public static Message Misnamed(string host, string right) => Texts.Get([host, right]);

    public static Message HostTwice(string host) => Texts.Get([host]);

    public static Message MirrorInvalid(int number, string host) => Texts.Get([number, host]);

    public static Message LoginWithoutTls(string host) => Texts.Get([host]);

    public static Message CaInvalid(string host, int max) => Texts.Get([host, max]);

    public static Message LoginInvalid(string host, int user, int password) => Texts.Get([host, user, password]);

    public static Message DockerMirrorsOnlyHub(string host) => Texts.Get([host]);

    public static Message DockerMirrorWithLogin => Texts.Get();
    public static Message ContainerdRestarts => Texts.Get();
    public static Message KubeletRestarts => Texts.Get();
    public static Message ConfigureTitle => Texts.Get();
    public static Message Compare => Texts.Get();
    public static Message Write => Texts.Get();
    public static Message LoginsInput => Texts.Get();

    public static Message OwnedByOthers(string what) => Texts.Get([what[..Math.Min(what.Length, 2000)]]);

    public static Message RuntimeForeign(string what) => Texts.Get([what[..Math.Min(what.Length, 2000)]]);

    public static Message HidesDefault(string folder) => Texts.Get([folder]);

    public static Message Conflict => Texts.Get();

    public static Message ProxyUrlInvalid => Texts.Get();

    public static Message ProxyLoginInvalid(int longest) => Texts.Get([longest]);

    public static Message NoProxyInvalid(int max) => Texts.Get([max]);

    public static Message ConfigureProxyTitle => Texts.Get();

    public static Message CompareProxy => Texts.Get();

    public static Message WriteProxy(string runtime) => Texts.Get([runtime]);

    public static Message ProxyInput => Texts.Get();

    public static Message ProxyRestarts(string runtime) => Texts.Get([runtime]);

    public static Message ProxyStopsContainers => Texts.Get();
}
