namespace ClusterPanel.Core.Monitoring;

internal static class WhatIfMessages
{
    private static readonly MessageCatalog Texts = new(nameof(WhatIfMessages));

    public static Message QuorumUnaffected => Texts.Get();

    public static Message QuorumUnknown => Texts.Get();

    public static Message DnsNotReady => Texts.Get();

    public static Message NoWorkloads => Texts.Get();

    public static Message Workloads => Texts.Get();

    public static Message WorkloadsUnknown => Texts.Get();

    public static Message NoVolumes => Texts.Get();

    public static Message Volumes => Texts.Get();

    public static Message VolumesUnknown => Texts.Get();

    public static Message IfLost(string node) => Texts.Get([node]);

    public static Message Without(Message nodes) => Texts.Get([nodes]);

    public static Message WithoutInTurn(Message nodes, int atOnce) => Texts.Get([nodes, atOnce]);

    public static Message AndMore(Message nodes, int more) => Texts.Get([nodes, more]);

    public static Message QuorumSurvives(int healthy, int voters, int needed) => Texts.Get([healthy, voters, needed]);

    public static Message QuorumLost(int healthy, int voters, int needed) => Texts.Get([healthy, voters, needed]);

    public static Message DnsSurvives(Message nodes) => Texts.Get([nodes]);

    public static Message DnsLost(string node) => Texts.Get([node]);

    public static Message DnsMustMove(Message nodes) => Texts.Get([nodes]);

    public static Message DnsUnknown(Message why) => Texts.Get([why]);
}
