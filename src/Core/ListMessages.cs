namespace ClusterPanel.Core;

/// <summary>Lists with a conjunction. An argument that is only a list gets commas.</summary>
public static class ListMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ListMessages));

    /// <summary>"a and b"</summary>
    public static Message And<T>(IEnumerable<T> items) => Message.Join(Texts.Get(), items.Select(i => i as Message ?? $"{i}"));

    /// <summary>"a or b"</summary>
    public static Message Or<T>(IEnumerable<T> items) => Message.Join(Texts.Get(), items.Select(i => i as Message ?? $"{i}"));
}
