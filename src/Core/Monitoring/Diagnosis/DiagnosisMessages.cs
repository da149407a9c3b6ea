namespace ClusterPanel.Core.Monitoring;

internal static class DiagnosisMessages
{
    private static readonly MessageCatalog Texts = new(nameof(DiagnosisMessages));

    public static Message Read => Texts.Get();
    public static Message Answer => Texts.Get();

    public static Message NoMasterResponds(Message errors) => Texts.Get([errors]);

    public static Message TimedOut(string host, double seconds) => Texts.Get([host, seconds]);

    public static Message LogUnknown(IEnumerable<string> logs) => Texts.Get([string.Join(", ", logs)]);

    public static Message NamespaceNotOfSystem(IEnumerable<string> namespaces) => Texts.Get([string.Join(", ", namespaces)]);

    public static Message PodNameInvalid => Texts.Get();

    public static Message PodNotFound(string pod) => Texts.Get([pod]);

    public static Message LogUnreadable(string node, string error) => Texts.Get([node, error]);
}
