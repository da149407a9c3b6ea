namespace ClusterPanel.Core.Steps;

/// <summary>The texts of an update of containerd, runc and the CNI plugins.</summary>
internal static class RuntimeUpdateMessages
{
    private static readonly MessageCatalog Texts = new(nameof(RuntimeUpdateMessages));

    public static Message CheckTitle => Texts.Get();

    public static Message Check => Texts.Get();

    public static Message UpdateTitle => Texts.Get();

    public static Message Update => Texts.Get();

    public static Message ForgetCopies => Texts.Get();

    public static Message RollBack => Texts.Get();

    public static Message RolledBack => Texts.Get();
}
