using System.Net;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences about the addresses of LoadBalancer Services.</summary>
internal static class MetalLbMessages
{
    private static readonly MessageCatalog Texts = new(nameof(MetalLbMessages));

    public static Message RangeInvalid(string text) => Texts.Get([text]);

    public static Message TooManyRanges(int most) => Texts.Get([most]);

    public static Message Overlaps(string range, Message what, string addresses) => Texts.Get([range, what, addresses]);

    public static Message VirtualIp => Texts.Get();

    public static Message OtherRange => Texts.Get();

    public static Message HostInRange(string host, string address) => Texts.Get([host, address]);

    public static Message AddressInRange(string address, string range) => Texts.Get([address, range]);

    public static Message OtherSubnet(string range, IEnumerable<IPNetwork> subnets) => Texts.Get([range, subnets]);

    public static Message NoNode => Texts.Get();

    public static Message NoNetwork => Texts.Get();

    public static Message NotInPackage(string package, string command) => Texts.Get([package, command]);

    public static Message ApplyFirst => Texts.Get();

    public static Message VersionTooOld(int minor) => Texts.Get([minor]);

    public static Message OfOwner => Texts.Get();

    public static Message ReadUse => Texts.Get();

    public static Message ServicesLoseAddresses(Message services) => Texts.Get([services]);

    public static Message PoolEdited(IEnumerable<string> ranges) => Texts.Get([ranges]);

    public static Message AnnouncesAfterRestore(IEnumerable<string> ranges) => Texts.Get([ranges]);

    public static Message PoolTitle => Texts.Get();

    public static Message CheckPool => Texts.Get();

    public static Message ApplyPool(IEnumerable<string> ranges) => Texts.Get([ranges]);

    public static Message DeletePool => Texts.Get();

    public static Message Pool => Texts.Get();

    public static Message PoolMissing(IEnumerable<string> kinds) => Texts.Get([kinds]);

    public static Message Uninstalled => Texts.Get();
}
