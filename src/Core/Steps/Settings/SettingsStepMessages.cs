namespace ClusterPanel.Core.Steps;

internal static class SettingsStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(SettingsStepMessages));

    public static Message StoreSettingsTitle => Texts.Get();

    public static Message ReadMap(string name) => Texts.Get([name]);

    public static Message WriteMap => Texts.Get();

    public static Message MapWithSettings => Texts.Get();

    public static Message MapsToHaveSettings => Texts.Get();

    public static Message MapIsChangedBack => Texts.Get();

    public static Message ConfigureControlPlaneTitle => Texts.Get();

    public static Message CheckUnfinished => Texts.Get();

    public static Message GoBack => Texts.Get();

    public static Message SaveSnapshot => Texts.Get();

    public static Message Configure(IReadOnlyList<string> components) => Texts.Get([string.Join(", ", components)]);

    public static Message ConfigurationWithSettings => Texts.Get();
}
